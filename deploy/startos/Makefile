# Run `npm ci` first. `make` then needs start-cli and Docker: see docs/operations/home.md.
ARCHES := x86 arm
include node_modules/@start9labs/start-sdk/s9pk.mk

# start-cli expects the last three in this folder.
javascript/index.js: ../../package.json LICENSE icon.svg | assets

LICENSE: ../../LICENSE
	cp $< $@

icon.svg: ../../apps/admin/src/icon.svg
	cp $< $@

assets:
	mkdir $@
