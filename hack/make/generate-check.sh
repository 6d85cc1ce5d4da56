#!/usr/bin/env bash
# Checks that the generated files are up to date. It runs "make generate" in a copy, so that the working tree and its
# uncommitted changes are not modified.
set -euo pipefail

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT

git ls-files -z --cached --others --exclude-standard |
	while IFS= read -r -d '' file; do [ ! -e "$file" ] || printf '%s\0' "$file"; done |
	tar --create --null --files-from=- | tar --extract --directory "$copy"

# generated DIRECTORY lists the generated files, followed by the files into which hack/versions writes the supported versions.
generated() {
	(cd "$1" && find bootstrap controlplane config docs test/sandbox \
		-name 'zz_generated.*.go' -o -path '*/docs/api/*.md' -o -path '*/crd/bases/*.yaml' -o -path '*/rbac/*/role.yaml' \
		-o -path 'config/templates/*.yaml')
	printf '%s\n' docs/{plugin,flags}.md docs/images/up.svg README.md test/README.md docs/support.md .github/workflows/{test,nightly}.yml
}

# Delete the generated YAML from the copy first, so that files that are no longer generated show up in the diff.
generated "$copy" | grep '[.]yaml$' | (cd "$copy" && xargs rm -f)
make -C "$copy" --no-print-directory generate >/dev/null

drift=0
for file in $( (generated . && generated "$copy") | sort -u); do
	theirs=$copy/$file
	git --no-pager diff --no-index -- "$([ -e "$file" ] && echo "$file" || echo /dev/null)" \
		"$([ -e "$theirs" ] && echo "$theirs" || echo /dev/null)" || drift=1
done
[ "$drift" = 0 ] || { echo 'generated files differ: run "make generate" and commit the result' >&2; exit 1; }
