import { describe, expect, it } from '@jest/globals';
import { type Guardian, signStatement, type UrlAnnouncement } from '@wardkeep/protocol/internal';
import { EPOCHS, guardianAt, scriptedTransport } from '@wardkeep/testing';
import { clientContext } from './context.js';
import { memoryStore } from './state/store.js';
import { federationOf } from './federation.js';
import { learnAnnouncements } from './announcements.js';

describe.each(EPOCHS)('when a guardian of %s announces its contact details', (_, build) => {
  const federation = build();
  const { guardians } = federation.config;
  const [one, two] = guardians as [Guardian, Guardian];
  const { announcement, signing } = guardianAt(federation, two.index);
  const announce = (contact: string | undefined, after: number): string => {
    const { body } = announcement;
    const fields = { ...body, issuedAt: body.issuedAt + after, ...(contact === undefined ? {} : { contact }) };
    return signStatement<'url-announcement'>(fields, signing).text;
  };
  const contactsAfter = (...texts: string[]): ReadonlyMap<number, string> => {
    const known = new Map<string, UrlAnnouncement>();
    learnAnnouncements(known, texts, federation.membership);
    return federationOf(
      clientContext({ store: memoryStore(), transport: scriptedTransport(new Map()) }),
      federation.membership,
      known,
    ).contacts;
  };

  it('uses the newest announcement, and the cards of the other guardians', () => {
    const contacts = contactsAfter(announce('+41 2', 2), announce('+41 1', 1));
    expect([contacts.get(two.index), contacts.get(one.index)]).toEqual(['+41 2', one.contact]);
    expect(contacts.size).toBe(guardians.length);
  });

  it('ignores an announcement with an invalid signature', () => {
    const forged = announce('+41 2', 2).replace('+41 2', '+41 3');
    expect(contactsAfter(forged, announce(undefined, 1)).get(two.index)).toBe(two.contact);
  });
});
