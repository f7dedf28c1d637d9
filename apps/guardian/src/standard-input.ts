import { findText, parseNewPassphrase, parseNewSecretFile } from '@wardkeep/protocol/internal';

/** Reads all of standard input, because secrets must not appear in arguments or the environment. */
async function readStandardInput(): Promise<Buffer | null> {
  const chunks: Buffer[] = [];
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) chunks.push(chunk);
  const bytes = Buffer.concat(chunks);
  return bytes.length === 0 ? null : bytes;
}

export async function readNewPassphrase(): Promise<string | null> {
  const bytes = await readStandardInput();
  return bytes && parseNewPassphrase(parseNewSecretFile(bytes, 'passphrase'));
}

/** Also reads the input as UTF-8 whatever its encoding: some share files are encrypted under that reading of a Latin-1 or UTF-16 file. */
export async function readPassphrase(): Promise<string[] | null> {
  const bytes = await readStandardInput();
  return bytes && [findText(bytes), bytes.toString('utf8')].filter((reading) => reading !== null);
}
