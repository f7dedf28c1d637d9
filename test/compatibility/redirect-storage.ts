// A frozen node has stored the address of a server that is gone, and rclone does not load redirect-ports.mjs.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findProgram } from '#scripts/test/prerequisites.mjs';

/**
 * Writes an `rclone` for the nodes' `PATH`. It replaces a stored address and nothing else, so the folder and the
 * credentials must come from the frozen data. It fails for any other address.
 *
 * @param urls - The address of the test's server for each stored address.
 */
export function redirectStorage(folder: string, urls: ReadonlyMap<string, string>): void {
  const script = [
    '#!/bin/sh',
    'stored=$RCLONE_CONFIG_STORAGE_URL$RCLONE_CONFIG_STORAGE_ENDPOINT$(sed -n "s/^url = //p" "${2#--config=}")',
    'case "$stored" in',
    ...[...urls].map(
      ([from, to]) => `  '${from}') export RCLONE_CONFIG_STORAGE_URL='${to}' RCLONE_CONFIG_STORAGE_ENDPOINT='${to}' ;;`,
    ),
    '  *) [ "$1" = obscure ] || exit 1 ;;',
    'esac',
    `exec '${findProgram('rclone') ?? 'false'}' "$@"`,
  ];
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'rclone'), `${script.join('\n')}\n`, { mode: 0o700 });
}
