import { expect, it } from '@jest/globals';
import { announceUrls, buildFederation, guardianAt, nextGeneration } from '@wardkeep/testing';
import { AnnouncementRepository } from './announcement.repository.js';

it("lists the address that a restored guardian's newest key announced", async () => {
  const before = buildFederation({ guardians: 3 });
  const restored = nextGeneration(before, 1);
  const rows = [
    announceUrls(guardianAt(before, 1).signing, ['https://former.example'], before.now),
    announceUrls(guardianAt(restored, 1).signing, ['https://restored.example'], before.now),
  ].map(({ body, text }) => ({ signer_key: body.signer.key, text }));
  const announcements = new AnnouncementRepository({ all: async () => rows } as never);
  const [first] = await announcements.listAddresses(restored.membership);
  expect(first?.urls).toEqual(['https://restored.example']);
});
