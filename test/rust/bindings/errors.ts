/** Lists the likely errors of each typed call. */
import ts from 'typescript';
import { docLines, pascal } from './text.js';

const OFFLINE = 'TOO_FEW_GUARDIANS';
const BAD_INVITE = ['INVITE_PREFIX', 'INVITE_ALTERED', 'INVITE_TRUNCATED'];
const BAD_NAME = ['IDENTITY_MALFORMED', 'IDENTITY_DATE_INVALID', 'SCRIPT_NOT_SUPPORTED'];

/** The likely errors for which a function's `@throws` only refers to another function, which has many rare ones too. */
const PASSED_ON: Readonly<Record<string, readonly string[]>> = {
  join: BAD_INVITE,
  fetchGuardians: [...BAD_INVITE, OFFLINE],
  nameExecutors: [...BAD_NAME, 'NOT_JOINED'],
  protectWallet: [
    ...BAD_INVITE,
    ...BAD_NAME,
    'INVITE_EXPIRED',
    'INVITE_HELD',
    'INVITE_OTHER_NAME',
    'INVITE_REVOKED',
    'INVITE_USED_UP',
    OFFLINE,
  ],
  chooseConditions: ['NOT_JOINED', 'NOT_ENROLLED', 'OWNER_KEY_REPLACED', OFFLINE],
  restoreWallet: [...BAD_INVITE, ...BAD_NAME, 'CLAIMS_FULL', 'BACKUP_NOT_FOUND', 'PATH_LOCKED', OFFLINE],
  restoreDeletedWill: ['NOT_CLAIMED', 'WILL_NOT_READY', OFFLINE],
};

/** Error classes that have one code. */
const CODE_OF_CLASS: Readonly<Record<string, string>> = {
  ClaimOpenError: 'CLAIM_OPEN',
  FederationSplitError: 'FEDERATION_SPLIT',
  TooFewGuardiansError: OFFLINE,
  WrongMemorableError: 'WRONG_MEMORABLE',
};

/**
 * The "Errors" section of a call's documentation.
 *
 * @param meanings - of every code that has a variant
 */
export function errorDocs(symbol: ts.Symbol, checker: ts.TypeChecker, meanings: ReadonlyMap<string, string>): string[] {
  const words = symbol
    .getJsDocTags(checker)
    .filter(({ name }) => name === 'throws')
    .flatMap(({ text }) => ts.displayPartsToString(text).match(/\b[A-Z]+(_[A-Z]+)+\b|\w+Error\b/g) ?? []);
  const own = words.flatMap((word) => (word.endsWith('Error') ? (CODE_OF_CLASS[word] ?? []) : word));
  const items = [...new Set([...own, ...(PASSED_ON[symbol.name] ?? [])])].sort().flatMap((code) => {
    const meaning = meanings.get(code);
    if (meaning === undefined) throw new Error(`${symbol.name} throws ${code}, which has no variant`);
    const lines = docLines(`[\`ErrorCode::${pascal(code.toLowerCase())}\`]: ${meaning}`);
    return lines.map((line, at) => line.replace('///', at === 0 ? '/// -' : '///  '));
  });
  const shared = '[those of every call](Client#errors)';
  const opening = items.length === 0 ? [`/// Only ${shared}.`] : [`/// Besides ${shared}, these are likely:`, '///'];
  return ['///', '/// # Errors', '///', ...opening, ...items];
}
