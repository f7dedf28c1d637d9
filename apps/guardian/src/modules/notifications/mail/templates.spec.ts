import { describe, expect, it } from '@jest/globals';
import { CLAIMANT_EVENTS, DEATH_NOTICE_STATUSES, CLAIM_NOTIFICATION_EVENTS } from '@wardkeep/protocol/internal';
import { linksOf } from './mail-links.fixture.js';
import { en } from './messages/en.js';
import { es } from './messages/es.js';
import { renderAnnouncement, renderNewHome, renderYearly } from './owner-templates.js';
import { type MailContext, renderClaimantStep, renderGuardianChange, renderNotification } from './templates.js';

const links = linksOf();
const ABOUT: MailContext = {
  kind: 'recovery',
  event: 'certified',
  isReminder: false,
  role: 'owner',
  language: 'en',
  federation: 'Harbour',
  date: Date.UTC(2031, 1, 3, 14, 5),
  since: Date.UTC(2031, 0, 3),
  links,
  guardians: [{ name: 'Anna', contact: '+41 44 111' }],
};

describe('when a notification is rendered', () => {
  it('includes the event, its date, the link to the home and the guardians’ contacts', () => {
    const { subject, text } = renderNotification(ABOUT);
    expect(subject).toBe('Wardkeep: Your guardians have approved a recovery');
    expect(text).toContain('at Harbour have approved a claim');
    expect(text).toMatch(/from 3 February 2031 at 14:05 UTC/);
    expect(text).toContain(`\n${links.to('/backups')}\n`);
    expect(text).toContain('\nAnna: +41 44 111\n');
  });

  it('tells her with a release of the renewal that has no mail of its own', () => {
    const write = (language: string) => renderNotification({ ...ABOUT, event: 'released', language }).text;
    expect([write('en'), write('es')]).toEqual(
      ['can then replace it', 'puede sustituirla'].map((text) => expect.stringContaining(text)),
    );
  });

  it.each([
    ['recovery', 'owner'],
    ['inheritance', 'owner'],
    ['will', 'owner'],
    ['inheritance', 'executors'],
  ] as const)('says of a %s to the %s that no date is known after a restore', (kind, role) => {
    const write = (language: string) => renderNotification({ ...ABOUT, kind, role, language, date: null }).text;
    expect([write('en'), write('es')]).toEqual(
      ['There is no date yet', 'Aún no hay fecha'].map((text) => expect.stringContaining(text)),
    );
  });

  it.each([
    [false, 'You do not need to do anything'],
    [true, 'Your device stays blocked'],
  ])('says at the end of a claim, if an override stands (%s): %s', (isOverridden, advice) => {
    const { text } = renderNotification({ ...ABOUT, event: 'ended', isOverridden });
    expect(text.match(/You do not need to do anything|Your device stays blocked/g)).toEqual([advice]);
  });

  it.each([
    ['en', 'a device that is reported stolen may not be able to stop it'],
    ['es', 'un dispositivo denunciado como robado quizá no pueda detenerla'],
  ])('warns in %s that a veto may not stop a claim of her death, even if no override is known', (language, caveat) => {
    expect(renderNotification({ ...ABOUT, language, kind: 'inheritance', event: 'opened' }).text).toContain(caveat);
  });

  it('uses the reader’s language, and falls back to English', () => {
    expect(renderNotification({ ...ABOUT, language: 'es' }).text).toContain('a partir del 3 de febrero de 2031');
    expect(renderNotification({ ...ABOUT, language: 'xx' })).toEqual(renderNotification(ABOUT));
  });

  it('fills every placeholder, and has a translation of every text', () => {
    const written: ReturnType<typeof renderNotification>[] = [];
    for (const language of ['en', 'es'])
      for (const kind of ['recovery', 'inheritance'] as const)
        for (const role of ['owner', 'informed', 'executors'] as const)
          for (const event of CLAIM_NOTIFICATION_EVENTS.filter(
            (each) => role === 'owner' || (each !== 'opened' && each !== 'overruled'),
          ))
            written.push(renderNotification({ ...ABOUT, language, kind, role, event }));
    for (const language of ['en', 'es'])
      for (const event of DEATH_NOTICE_STATUSES) {
        const role = event === 'asked' ? 'owner' : 'informed';
        written.push(renderNotification({ ...ABOUT, language, kind: 'death', role, event }));
      }
    for (const language of ['en', 'es'])
      for (const [role, event] of [
        ['owner', 'closing'],
        ['informed', 'unheard'],
      ] as const)
        written.push(renderNotification({ ...ABOUT, language, kind: 'winding-down', role, event, isReminder: true }));
    for (const { subject, text } of written) expect(`${subject}\n${text}`).not.toMatch(/[{}]|undefined/);
    const same = Object.entries(en).filter(([key, text]) => es[key as keyof typeof en] === text);
    expect(same).toEqual([]);
  });

  it.each([
    ['en', 'owner', 'sooner, from 1 February 2031'],
    ['en', 'executors', 'sooner, from 1 February 2031'],
    ['es', 'owner', 'antes, a partir del 1 de febrero de 2031'],
    ['es', 'informed', 'antes, a partir del 1 de febrero de 2031'],
  ] as const)('says in %s to the %s that another item can open sooner', (language, role, sentence) => {
    const about = { ...ABOUT, language, role, kind: 'inheritance' } as const;
    expect(renderNotification({ ...about, soonerDate: Date.UTC(2031, 1, 1) }).text).toContain(sentence);
  });

  it('names no sooner date that reads the same as the first', () => {
    const about = { ...ABOUT, date: ABOUT.date! + 1000 };
    expect(renderNotification({ ...about, soonerDate: ABOUT.date })).toEqual(renderNotification(about));
  });

  it('marks a reminder in the subject', () => {
    const { subject } = renderNotification({ ...ABOUT, isReminder: true });
    expect(subject).toBe('Wardkeep: Reminder: Your guardians have approved a recovery');
  });

  it('has a text about an opened claim for the owner only', () => {
    expect(() => renderNotification({ ...ABOUT, role: 'informed', event: 'opened' })).toThrow(
      'missing mail text others.opened',
    );
  });
});

describe.each(['en', 'es'])('when a change of guardians is rendered in %s', (language) => {
  const guardians = [{ name: 'Anna', contact: '+41 44 111', urls: ['https://a.example', 'https://b.example'] }];
  const write = (role: MailContext['role']) =>
    renderGuardianChange({ role, language, federation: 'Harbour', guardians, links, since: 0 });

  it.each(['owner', 'executors'] as const)(
    'gives the %s the contacts, and only the sender’s address, to type into the app',
    (role) => {
      const { subject, text } = write(role);
      expect(text).toContain('\nAnna: +41 44 111\n');
      expect(text.match(/https:\S+/g)).toEqual([links.to(role === 'owner' ? '/backups' : '/'), links.ownUrl]);
      expect(text).toContain('Harbour');
      expect(subject + text).not.toMatch(/[{}]|undefined/);
    },
  );

  it.each([
    ['owner', 2, true],
    ['owner', 3, false],
    ['owner', 4, false],
    ['executors', 2, false],
  ] as const)('tells the %s that %i approvals suffice instead of 3: %s', (role, now, isTold) => {
    const approvals = { before: 3, now };
    const { text } = renderGuardianChange({
      role,
      language,
      federation: 'Harbour',
      guardians,
      links,
      since: 0,
      approvals,
    });
    expect(/ \d (of them|de ellos).* 3\./.test(text)).toBe(isTold);
  });

  it('tells an executor nothing of a death, a plan or a backup', () => {
    const { subject, text } = write('executors');
    expect(subject + text).not.toMatch(/death|died|plan|backup|named|muert|fallec|copia|nombr/i);
  });
});

describe.each(['en', 'es'])('the links of mail in %s', (language) => {
  const guardians = [{ name: 'Anna', contact: '+41 44 111', urls: ['https://a.example'] }];
  const step = { event: 'ready', key: '', isEnding: false, date: 0, count: 1, total: 1 } as const;
  const messages = language === 'en' ? en : es;
  type Render = (about: MailContext) => { text: string };
  const MAILS: [string, string, Render][] = [
    ['a warning', '/backups?claim=ID', (about) => renderNotification({ ...about, claimId: 'ID' })],
    ['a death notice', '/backups', (about) => renderNotification({ ...about, kind: 'death', event: 'asked' })],
    ['an heir’s mail', '/', (about) => renderNotification({ ...about, kind: 'inheritance', role: 'executors' })],
    ['a claimant’s mail', '/', (about) => renderClaimantStep({ ...about, kind: 'recovery', step, openedAt: 0 })],
    ['the yearly mail', '/backups', (about) => renderYearly({ ...about, offLink: '' })],
    [
      'a change',
      '/backups',
      (about) => renderAnnouncement({ ...about, changes: [{ change: 'deleted', at: 0 }], isSummary: false }),
    ],
  ];

  it.each(MAILS)('lead from %s only to %s at the home', (_, route, render) => {
    const { text } = render({ ...ABOUT, language, guardians });
    expect(text.match(/https:\S+/g)).toEqual([links.to(route)]);
    expect(text).not.toContain(messages['link.no-home']);
  });

  it.each(MAILS)('warn in %s against typing words, if there is no home', (_, route, render) => {
    const own = linksOf({ home: undefined });
    const { text } = render({ ...ABOUT, language, guardians, links: own });
    expect(text).toContain(`${own.to(route)}\n\n${messages['link.no-home']}`);
  });

  it('are followed in a warning by what to do without keys, until it is too late to veto', () => {
    const says = (event: MailContext['event']) =>
      renderNotification({ ...ABOUT, language, event, claimId: 'ID' }).text.includes(messages['act.no-keys']);
    expect([says('opened'), says('certified'), says('released')]).toEqual([true, true, false]);
  });

  it('come with the address and the holder in the mail about a new home', () => {
    const home = { url: 'https://app.example', holder: 'Valley Software' };
    const { text } = renderNewHome({ ...ABOUT, language, guardians, home });
    expect(text.match(/https:\S+|Valley Software|[{}]/g)).toEqual([home.url, home.holder, links.to('/move')]);
  });
});

describe.each(['en', 'es'])('subjects in %s', (language) => {
  const write = (kind: 'recovery' | 'inheritance') =>
    CLAIMANT_EVENTS.map((event) => {
      const step = { event, key: event, isEnding: false, date: ABOUT.date, count: 2, total: 2 };
      return renderClaimantStep({ kind, step, language, federation: '{date}', openedAt: 0, guardians: [], links });
    });

  it.each(['recovery', 'inheritance'] as const)('are unique across all mail about a claim for %s', (kind) => {
    const toOwners = Object.entries(language === 'en' ? en : es).filter(([key]) => key.startsWith('subject.'));
    const subjects = [...write(kind).map(({ subject }) => subject), ...toOwners.map(([, text]) => `Wardkeep: ${text}`)];
    expect(new Set(subjects).size).toBe(subjects.length);
  });

  it('come with all placeholders filled, and leave braces in a name unexpanded', () => {
    for (const { subject, text } of [...write('recovery'), ...write('inheritance')])
      expect(`${subject}\n${text}`.match(/\{\w*\}|undefined/g)).toEqual(['{date}']);
  });
});

describe.each(['en', 'es'])('mail about a dispute in %s', (language) => {
  it.each(['owner', 'executors'] as const)('does not tell the %s that the claim has ended', (role) => {
    const about = { ...ABOUT, language, role, kind: 'inheritance', isVetoed: true, isDisputed: true } as const;
    const { subject, text } = renderNotification({ ...about, event: 'ended' });
    expect([subject, text]).toEqual([expect.stringContaining('disput'), expect.stringContaining('90')]);
  });

  it('does not say that the owner stopped an overridden claim', () => {
    for (const kind of ['recovery', 'inheritance', 'will'] as const)
      expect(renderNotification({ ...ABOUT, language, kind, event: 'overruled' }).subject).toContain('disput');
  });

  it.each([
    ['recovery', null, / 7 d/],
    ['inheritance', null, / 90 d/],
    ['inheritance', ABOUT.date, /2031/],
  ] as const)('names the next step of a claim for %s, whose override takes effect at %s', (kind, date, next) => {
    const step = { event: 'stopped', key: '', isEnding: false, isDisputed: true, date, count: 0, total: 0 } as const;
    const { text } = renderClaimantStep({
      kind,
      step,
      language,
      federation: 'Harbour',
      openedAt: 0,
      guardians: [],
      links,
    });
    expect(text).toMatch(next);
    expect(text).toContain('disput');
  });
});
