// @tier full
import { readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { ml_kem768 } from '@noble/post-quantum/ml-kem.js';
import { seededRng } from '@wardkeep/testing';
import { describeWith } from '../support/prerequisites.js';
import { callOpener, OPENER, python } from './run-opener.js';

/** Types standard input into the hidden prompt on a real terminal, and prints all that the terminal shows after it. */
const TYPE = `
import contextlib, json, os, pty, runpy, sys
keys, ask = sys.stdin.buffer.read(), runpy.run_path(sys.argv[1])["ask_secret"]
child, terminal = pty.fork()
if child == 0:
    print(json.dumps(ask("Words")))
    sys.exit()
shown = b""
while not shown.endswith(b"skip): "):
    shown += os.read(terminal, 1)
os.write(terminal, keys)
with contextlib.suppress(OSError):
    while shown := os.read(terminal, 999):
        sys.stdout.buffer.write(shown)`;

describeWith(['python3'], 'the Python opener', () => {
  it.each([
    ['every line of a paste', 'red canoe\r\nof Ben\r\n', 'red canoe\nof Ben'],
    ['no cursor keys', 'red\u001b[D\u001bOA canoe\r', 'red canoe'],
    ['corrections', 'blue\u0015Löwä\u007fe\r', 'Löwe'],
  ])('reads %s at its hidden prompt, and echoes nothing', async (_, keys, expected) => {
    expect(JSON.parse((await python(['-c', TYPE, OPENER], keys)).stdout)).toBe(expected);
  });

  it.each([
    ['{"surname": "A", "surname": "B"}', 'repeats a key'],
    ['{\n"surname": A}', 'line 2'],
    ['{\\rtf1 surname', 'TEXT_MALFORMED'],
  ])('explains what is wrong with the identity %j on standard input', async (text, expected) => {
    const read = 'import runpy, sys; runpy.run_path(sys.argv[1])["get_identity"]("-")';
    expect((await python(['-c', read, OPENER], text)).stderr.trim().split('\n').at(-1)).toContain(expected);
  });

  it('opens the frozen copy with its rescue sheet', async () => {
    const vector = JSON.parse(readFileSync(new URL('../vectors/wardkeep/rescue-sheet.json', import.meta.url), 'utf8'));
    const read =
      'lambda v: next(read_lines(decrypt_age([unbase64(v["file"])], Keys([], lambda: [parse_sheet(v["sheet"], "")]))))';
    expect(await callOpener(read, [vector])).toMatchObject([{ wardkeep: 'share-file' }]);
  });

  it("agrees with noble's ML-KEM on intact and altered ciphertexts", async () => {
    const rng = seededRng('ml-kem');
    const cases = Array.from({ length: 12 }, (_, at) => {
      const seed = rng.bytes(64);
      const { publicKey, secretKey } = ml_kem768.keygen(seed);
      const { cipherText } = ml_kem768.encapsulate(publicKey, rng.bytes(32));
      cipherText[at * 90]! ^= at % 2;
      return { input: [[...seed], [...cipherText]], shared: [...ml_kem768.decapsulate(cipherText, secretKey)] };
    });
    const found = await callOpener(
      'lambda v: list(ml_kem_decapsulate(*map(bytes, v)))',
      cases.map(({ input }) => input),
    );
    expect(found).toEqual(cases.map(({ shared }) => shared));
  });
});
