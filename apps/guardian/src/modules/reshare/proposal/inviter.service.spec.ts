import { expect, it } from '@jest/globals';
import type { ReshareRecord } from '@wardkeep/protocol/internal';
import { buildFederation, guardianAt, nextEpoch, nextGeneration } from '@wardkeep/testing';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { PeerRejectedError, PeerUnreachableError } from '../../peers/transport.js';
import { InviterService } from './inviter.service.js';

const REPLY = { signatures: [], isJoined: false };

it('reports why a newcomer has not joined, until it responds correctly', async () => {
  const before = buildFederation({ guardians: 3 });
  const { config } = nextEpoch(before, { joining: 1 });
  const record = {
    id: 'reshare',
    membership: before.membership,
    proposal: { successor: config, text: '' },
    standing: { joining: [] },
    agreed: null,
    active: new Set(),
  } as unknown as ReshareRecord;
  let answer: () => object;
  const nodes = { request: () => new Promise((resolve) => resolve(answer())) };
  const log = { info: () => undefined };
  const inviter = new InviterService(
    { findAll: async () => [], listCurrent: async () => [] } as never,
    nodes as never,
    {} as never,
    log as never,
  );
  const troubleWhen = async (next: () => object): Promise<unknown> => {
    answer = next;
    await inviter.invite(record);
    return inviter.troublesOf(record);
  };
  const refuse = (error: Error) => () => {
    throw error;
  };
  const refused = (code: string) => refuse(new PeerRejectedError(code, 409, { code }));
  expect(await troubleWhen(refused('INVITATION_ACCEPTED'))).toEqual([{ index: 4, trouble: 'joinsAnother' }]);
  expect(await troubleWhen(refused('PROPOSAL_INVALID'))).toEqual([{ index: 4, trouble: 'refuses' }]);
  const isGone = refuse(new PeerUnreachableError('CONNECTION_FAILED', 'no'));
  expect(await troubleWhen(isGone)).toEqual([{ index: 4, trouble: 'absent' }]);
  expect(await troubleWhen(() => REPLY)).toEqual([]);
});

it("gives a newcomer a restored guardian's newest announcement", async () => {
  const before = buildFederation({ guardians: 3 });
  const restored = nextGeneration(before, 1);
  const { config } = nextEpoch(restored, { joining: 1 });
  const [former, newest] = [before, restored].map((federation) => guardianAt(federation, 1).announcement);
  const announcements = new AnnouncementRepository({} as never);
  announcements.find = async (key) => ([former!, newest!].find(({ body }) => body.signer.key === key) ?? null) as never;
  const sent: string[][] = [];
  const request = async (_urls: unknown, _route: unknown, body: { announcements: string[] }) => {
    sent.push(body.announcements);
    return REPLY;
  };
  await new InviterService(announcements, { request } as never, {} as never, {} as never).invite({
    id: 'reshare',
    membership: restored.membership,
    proposal: { successor: config, text: '' },
    standing: { joining: [] },
    agreed: null,
    active: new Set(),
  } as unknown as ReshareRecord);
  expect(sent).toEqual([[newest!.text]]);
});
