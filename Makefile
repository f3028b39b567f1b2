# 五星支部 / fivestar. Two commands are enough: `make run` and `make test`.
PYTHON ?= python3
PREFIX ?= /opt/fivestar
VENV   := .venv
BIN    := $(VENV)/bin

# An environment is made for one Python and one lock, and again when either of them changes.
MADE := $(VENV)/made-for-$(shell $(PYTHON) -c 'import sys; print("%d.%d" % sys.version_info[:2])' 2>/dev/null)
# Compiling every package beforehand would double the time; what is used is compiled when it is first imported.
ENVIRONMENT := PYTHON=$(PYTHON) COMPILE=--no-compile sh deploy/environment.sh $(VENV)
LOCK := uv pip compile --quiet --universal --python-version 3.11 --generate-hashes --no-header

.PHONY: help run test lint check cover reader papers install bundle lock
help:             ## this list
	@sed -n 's/^\([a-z]*\):.*## /  make \1\t/p' $(MAKEFILE_LIST) | expand -t 16

run: $(MADE)-run  ## the whole thing on this machine: sample organ, fake WeCom, sandbox page
	@$(BIN)/fivestar demo $(ARGS)

test: $(MADE)-dev ## all tests (SQLite, PostgreSQL, browser)
	@sh tests/browser.sh
	@$(BIN)/python -m pytest -q --numprocesses auto --dist worksteal $(ARGS)

lint: $(MADE)-dev ## ruff, mypy --strict, import contracts
	@$(BIN)/python -m ruff check . && $(BIN)/python -m ruff format --check .
	@$(BIN)/python -m mypy
	@$(BIN)/python -c 'from importlinter.cli import lint_imports_command; lint_imports_command()'

check: lint test  ## lint and test

cover: $(MADE)-dev ## tests with branch coverage
	@$(BIN)/python -m coverage run -m pytest -q && $(BIN)/python -m coverage report

reader: $(MADE)-dev ## what the bot has learnt, after a change of learning/ or of what it looks at: half an hour
	@$(BIN)/python -m learning

papers: $(MADE)-dev ## the shipped Word templates, after a change of bot/documents/papers/drafts.py
	@$(BIN)/python -m bot.documents.papers.drafts

install:          ## the program for real use, in PREFIX=/opt/fivestar
	@PYTHON=$(PYTHON) sh install.sh $(PREFIX)

bundle: $(MADE)-run ## one archive that installs without a network
	@sh deploy/bundle.sh $(BIN)/python

lock:             ## the locks, after a change of pyproject.toml; pins stay unless ARGS=--upgrade (needs uv)
	@$(LOCK) $(ARGS) pyproject.toml -o requirements.lock
	@$(LOCK) $(ARGS) pyproject.toml --group dev -o requirements-dev.lock
	@echo pip | $(LOCK) $(ARGS) - -o deploy/pip.lock

$(MADE)-run: requirements.lock
	@$(ENVIRONMENT) requirements.lock
	@$(MAKE) -s --no-print-directory $(BIN)/fivestar
	@touch $@

$(MADE)-dev: requirements-dev.lock requirements.lock
	@$(ENVIRONMENT) requirements-dev.lock
	@$(MAKE) -s --no-print-directory $(BIN)/fivestar
	@touch $@ $(MADE)-run

# The program runs from this folder, wherever it is moved: a relative .pth file and a command that finds its Python.
$(BIN)/fivestar: Makefile
	@$(BIN)/python -c 'import pathlib, sysconfig; pathlib.Path(sysconfig.get_paths()["purelib"], "fivestar.pth").write_text("../../../..\n")'
	@printf '#!/bin/sh\nexec "$$(dirname "$$(readlink -f "$$0")")/python" -I -m bot "$$@"\n' > $@
	@chmod +x $@
