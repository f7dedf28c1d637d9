import { expect, it } from '@jest/globals';
import { buildFederation, flipCharacter, inMemoryNodes } from '@wardkeep/testing';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { memoryStore, readState } from '../core/index.js';
import { enrolledOwner } from '../owner/enrolled-owner.fixture.js';
import { withLateReceipts } from './late-receipts.js';

const federation = buildFederation({ guardians: 3 });
const nodes = inMemoryNodes(federation);
const { enrolled } = await enrolledOwner(federation, nodes);
const whole = (await readState(deviceOf(memoryStore(enrolled), nodes.transport))).backups[0]!;
const [late, known] = [whole.receipts[0]!.receipt, whole.receipts[1]!.receipt];

it.each([
  ['adds the absent guardian’s receipt', 1, [late], [1, 2, 3]],
  ['ignores a known receipt', 2, [known], [2, 3]],
  ['ignores another guardian’s receipt', 1, [known], [2, 3]],
  ['ignores a bad signature', 1, [flipCharacter(late, -20)], [2, 3]],
  ['ignores a truncated receipt', 1, [late.slice(0, -1)], [2, 3]],
  ['ignores a response without receipts', 1, undefined, [2, 3]],
])('%s', (_, index, receipts, expected) => {
  const stored = { ...whole, receipts: whole.receipts.slice(1) };
  const found = withLateReceipts(stored, [[index, { receipts }]], federation.membership);
  expect(found.map((each) => each.index)).toEqual(expected);
});
