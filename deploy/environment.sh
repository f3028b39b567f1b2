#!/bin/sh
# Makes a Python environment that holds exactly what a lock says:  sh deploy/environment.sh FOLDER LOCK
#
# pip is not asked to work out what the packages need of each other (--no-deps), so whatever is released after the lock was
# written, the same files are installed; `pip check` then tells whether the lock is complete.
# Where a folder `wheels` lies beside the lock, as in the offline bundle, no network is used.
set -eu
folder=$1 lock=$2 python=${PYTHON:-python3}
wheels=$(dirname "$lock")/wheels

stop() {
    echo "$1" >&2
    exit 1
}

is_usable() { # what another Python has made is not
    [ "$("$folder/bin/python" --version 2>&1)" = "$("$python" --version)" ] && "$folder/bin/python" -m pip --version >/dev/null 2>&1
}

command -v "$python" >/dev/null ||
    stop '缺少 Python，请先执行：sudo apt-get install -y python3 python3-venv'
"$python" -c 'import sys; sys.exit(sys.version_info < (3, 11))' ||
    stop "需要 Python 3.11 或更新的版本，这里是 $("$python" --version 2>&1)。另有新版本时用 PYTHON=… 指定。"

if [ -d "$wheels" ]; then
    "$python" -m venv --without-pip "$folder"
    PYTHONPATH=$(echo "$wheels"/pip-*.whl) # pip runs from its own wheel, so python3-venv is not needed
    export PYTHONPATH
    set -- --no-index --find-links "$wheels"
    cure="离线安装包适用于 Python 3.11 至 3.15、x86-64 或 ARM64 的 Linux；这里是 $("$python" --version)，$(uname -m)。"
else
    "$python" -c 'import ensurepip' 2>/dev/null ||
        stop '缺少 python3-venv，请先执行：sudo apt-get install -y python3-venv'
    is_usable || "$python" -m venv --clear "$folder"
    set --
    cure='请检查网络；内网可用 PIP_INDEX_URL=… 指定镜像，或改用离线安装包（make bundle）。'
    echo '正在安装依赖，约需半分钟……'
fi

"$folder/bin/python" -m pip install --quiet --disable-pip-version-check --no-warn-script-location \
    --no-deps --require-hashes --only-binary :all: "${COMPILE:---compile}" "$@" -r "$lock" || stop "依赖没有装上。$cure"
lacking=$("$folder/bin/python" -m pip --disable-pip-version-check check) || stop "$lock 不完整：$lacking"
