import { describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import type { ReshareAction } from '@wardkeep/protocol/internal';
import { ReshareWorker } from './reshare.worker.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';

const publicKey = new Uint8Array(32);
const OLD = { id: 'old', epoch: 1 };
const NEXT = { id: 'next', epoch: 2 };

/** A reshare in the freezing phase, conducted by this node. */
const recordOf = (id: string) => ({
  id,
  proposal: { successor: NEXT, body: { keys: [{ index: 1, key: encodeBase64url(publicKey) }] } },
  membership: { current: OLD },
  conductor: 1,
  agreed: NEXT,
  call: {},
  courses: new Set<string>(),
  certificate: null,
  needsSettlement: false,
});
type FakeRecord = ReturnType<typeof recordOf>;
type Effect = (record: FakeRecord, gate: { isInformed: boolean }) => void;

const CONTROL = ['freeze', 'decide', 'invite', 'lead'];
const BULK = ['judge-answers', 'deal', 'answer-complaints', 'receive', 'prepare'];

/** Runs both of the worker's tasks once over two reshares. The effects apply to actions of the first. */
async function runOnce(effects: Partial<Record<ReshareAction['type'], Effect>>) {
  const records = [recordOf('first'), recordOf('second')];
  const gate = { isInformed: true, isReady: true };
  const executed: { id: string; type: string }[] = [];
  const errors: string[] = [];
  let onBothStarted = (): void => undefined;
  const bothStarted = new Promise<void>((resolve) => (onBothStarted = resolve));
  let runs = 0;
  const list = async () => {
    if (++runs === 2) onBothStarted();
    return records;
  };
  const execute = async (record: FakeRecord, { type }: ReshareAction) => {
    executed.push({ id: record.id, type });
    if (record.id === 'first') effects[type]?.(record, gate);
  };
  const tasks = new TaskRegistry();
  const worker = new ReshareWorker(
    {
      current: async () => ({ current: OLD, agreed: NEXT }),
      findSelf: () => ({ index: 1 }),
      lacksPartsOf: () => true,
      onChanged: (listener: () => void) => listener(),
    } as never,
    { epochs: [1, 2], signingKey: () => ({ publicKey }), opensEpoch: () => true } as never,
    { now: () => 0 } as never,
    gate as never,
    { isHeld: async () => true } as never,
    { onNew: () => undefined } as never,
    { list } as never,
    { execute } as never,
    { error: ({ err }: { err: Error }) => errors.push(err.message) } as never,
    tasks,
  );
  worker.onApplicationBootstrap();
  await bothStarted;
  await tasks.beforeApplicationShutdown();
  const ran = (id: string, lane: readonly string[]) =>
    executed.filter((each) => each.id === id && lane.includes(each.type)).map(({ type }) => type);
  return { ran, errors: errors.toSorted() };
}

const failWith = (message: string) => (): never => {
  throw new Error(message);
};

describe('ReshareWorker', () => {
  it('logs the failure of an isolated action and runs the following ones', async () => {
    const { ran, errors } = await runOnce({ freeze: failWith('freeze'), deal: failWith('deal') });
    expect([ran('first', CONTROL), ran('first', BULK), errors]).toEqual([CONTROL, BULK, ['deal', 'freeze']]);
  });

  it('skips the rest of a list after any other failure, but not the next reshare', async () => {
    const { ran, errors } = await runOnce({ invite: failWith('invite'), receive: failWith('receive') });
    expect([ran('first', CONTROL), ran('first', BULK)]).toEqual([CONTROL.slice(0, -1), BULK.slice(0, -1)]);
    expect([ran('second', CONTROL), ran('second', BULK), errors]).toEqual([CONTROL, BULK, ['invite', 'receive']]);
  });

  it('reads local state again before each action', async () => {
    const { ran } = await runOnce({ 'judge-answers': (_, gate) => (gate.isInformed = false) });
    expect(ran('first', BULK)).toEqual(['judge-answers', 'receive', 'prepare']);
  });

  it('ends a run when the phase changes', async () => {
    const { ran } = await runOnce({ decide: (record) => record.courses.add('course') });
    expect([ran('first', CONTROL), ran('second', CONTROL)]).toEqual([['freeze', 'decide'], CONTROL]);
  });
});
