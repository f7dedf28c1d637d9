import { expect, it } from '@jest/globals';
import { buildFederation, guardianAt, nextGeneration } from '@wardkeep/testing';
import { AnnouncementRepository } from './announcement.repository.js';

it("lists the address that a restored guardian's newest key announced", async () => {
  const before = buildFederation({ guardians: 3 });
  const restored = nextGeneration(before, 1);
  const [former, newest] = [before, restored].map((federation) => guardianAt(federation, 1).announcement.body);
  const urlsByKey = new Map([
    [former!.signer.key as string, ['https://former.example']],
    [newest!.signer.key as string, ['https://restored.example']],
  ]);
  const announcements = Object.assign(Object.create(AnnouncementRepository.prototype), {
    find: async (key: string) => (urlsByKey.has(key) ? { body: { urls: urlsByKey.get(key) } } : null),
  });
  const [first] = await announcements.listAddresses(restored.membership);
  expect(first.urls).toEqual(['https://restored.example']);
});
