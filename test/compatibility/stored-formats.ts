// The version of every format that Wardkeep stores or prints, read from the sources of a checkout.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from '#scripts/stamp.mjs';

/** The ways in which a source file declares a format's version. Each has one group, which holds the value. */
const DECLARATIONS = [
  /const (?:[A-Z_]+_)?(?:VERSION|FORMAT) = (\d+)/,
  /(?:version|format|suite|normalization): z\.(?:literal|enum|union)\(([^A-Z)][^)]*)\)/,
  /z\.tuple\(\[\s*z\.literal\((\d+)\)/,
  /= '(wardkeep-[a-z-]+:\d+):'/,
  /\bversion !== '(\d+)'/,
];

/** The file that declares each format. */
const FORMAT_FILES: Readonly<Record<string, string>> = {
  browserStore: 'libs/client/src/browser/store/browser-store.ts',
  bundle: 'libs/protocol/src/encryption/bundle.ts',
  deviceState: 'libs/client/src/core/state/device-state.ts',
  exportedState: 'libs/client/src/transfer/export-state.ts',
  fedimintWallet: 'libs/protocol/src/encryption/fedimint/wallet.ts',
  keySource: 'apps/guardian/src/platform/keystore/key-source.ts',
  kit: 'libs/protocol/src/recovery/paper-kit/paper-kit.ts',
  kitSheet: 'libs/protocol/src/recovery/paper-kit/split-kit.ts',
  lookupId: 'libs/protocol/src/encryption/identity/lookup-id.ts',
  manifest: 'libs/protocol/src/statements/backups.ts',
  memorableSalt: 'libs/protocol/src/encryption/memorable/further-marks.ts',
  paperCode: 'libs/protocol/src/invite/paper-code.ts',
  protocol: 'libs/protocol/src/membership/preflight.ts',
  rescueSheet: 'libs/protocol/src/share-files/rescue-sheet.ts',
  shareFile: 'libs/protocol/src/share-files/header.ts',
  statement: 'libs/protocol/src/statements/define.ts',
};

/** Tests, and code that only reads or names the early format. */
const NOT_CURRENT = /\.(spec|fixture)\.ts$|\/(testing|early-format|early-recognition|deprecated)\b/;

function versionsIn(checkout: string, path: string): string[] {
  const text = readFileSync(join(checkout, path), 'utf8');
  const matches = DECLARATIONS.flatMap((pattern) => [...text.matchAll(new RegExp(pattern, 'g'))]);
  return matches.map(([, value = '']) => value.replaceAll("'", ''));
}

/**
 * @returns The version of each format by its name; for the database, the newest migration.
 * @throws Error if a file no longer declares its format.
 */
export function readFormats(checkout: string): Record<string, string> {
  const migrations = readFileSync(join(checkout, 'prisma/migrations.sha256'), 'utf8').trimEnd();
  const formats = Object.entries(FORMAT_FILES).map(([name, path]) => {
    const versions = versionsIn(checkout, path);
    if (versions.length === 0) throw new Error(`${path} declares no version: update stored-formats.ts`);
    return [name, versions.join(', ')] as const;
  });
  return { database: migrations.split('/').at(-2) ?? '', ...Object.fromEntries(formats) };
}

/** @returns The source files that declare the version of a format that {@link readFormats} does not know. */
export const findUnlistedFormats = (checkout: string): string[] =>
  listFiles(checkout, ['libs', 'apps'], /\.ts$/)
    .filter((path) => !NOT_CURRENT.test(path) && !Object.values(FORMAT_FILES).includes(path))
    .filter((path) => versionsIn(checkout, path).length > 0);
