#!/bin/sh
# Makes dist/fivestar-VERSION.tar.gz: the program, install.sh and every wheel that it needs on a machine without a network,
# for x86-64 and ARM64 Linux (glibc 2.28 or newer) and Python 3.11 to 3.15.   sh deploy/bundle.sh PYTHON
set -eu
python=$1
cd "$(dirname "$0")/.."
name=fivestar-$("$python" -c 'import bot; print(bot.__version__)')
folder=dist/$name
rm -rf "$folder" && mkdir -p "$folder/docs"

echo '正在下载十种机器的依赖，约需两分钟……'
for machine in x86_64 aarch64; do
    for version in 3.11 3.12 3.13 3.14 3.15; do
        "$python" -m pip download --quiet --disable-pip-version-check --dest "$folder/wheels" \
            --no-deps --require-hashes --only-binary :all: -r requirements.lock -r deploy/pip.lock \
            --python-version "$version" --implementation cp \
            $(for glibc in 17 26 27 28; do echo "--platform manylinux_2_${glibc}_$machine"; done) \
            --platform "manylinux2014_$machine"
    done
done

cp -R bot handlers reminders learning install.sh requirements.lock config.example.toml LICENSE README.zh-CN.md "$folder"
cp -R deploy "$folder"
cp docs/operations.md "$folder/docs"
find "$folder" -name __pycache__ -prune -exec rm -r {} +
tar -C dist --sort=name --owner=0 --group=0 --numeric-owner -czf "$folder.tar.gz" "$name"
rm -r "$folder"
echo "离线安装包：$folder.tar.gz（$(du -h "$folder.tar.gz" | cut -f1)）"
echo "拷到目标机器后：tar xzf $name.tar.gz && sudo sh $name/install.sh"
