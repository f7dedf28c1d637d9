// Mail to owners that concerns no claim: changes made with her key, erasures, a new home of the app, and the yearly reminder.
import { type AppHome, LIMITS } from '@wardkeep/protocol/internal';
import { closingOf, fill, formatTime, type MailContext, messagesIn, type Sender, withLink } from './templates.js';

/** The most serious first, since it gives a mail its subject. */
export const OWNER_CHANGES = ['erasing', 'deleted', 'replaced', 'loosened', 'readdressed'] as const;
export type OwnerChange = (typeof OWNER_CHANGES)[number];

type OwnerContext = Pick<MailContext, 'language' | keyof Sender>;

interface AnnouncementContext extends OwnerContext {
  readonly changes: readonly { readonly change: OwnerChange; readonly at: number }[];
  /** Whether it also stands for the later changes of that day. */
  readonly isSummary: boolean;
}

const daysOf = (seconds: number): string => String(seconds / 86_400);

export function renderAnnouncement(about: AnnouncementContext): { readonly subject: string; readonly text: string } {
  const { locale, messages } = messagesIn(about.language);
  const changes = OWNER_CHANGES.flatMap((kind) => about.changes.filter(({ change }) => change === kind));
  const [first] = changes;
  if (first === undefined) throw new Error('an announcement needs a change');
  const values = {
    federation: about.federation,
    recovery: daysOf(LIMITS.ownerChangeSeconds),
    heirs: daysOf(LIMITS.looserInheritanceSeconds),
  };
  const paragraphs = [
    ...changes.map(({ change, at }) => fill(messages[`change.${change}`], { ...values, date: formatTime(locale, at) })),
    ...(about.isSummary ? [messages['change.more']] : []),
    ...withLink(messages['act.change'], '/backups', about),
    ...closingOf(about),
  ];
  return { subject: `Wardkeep: ${messages[`subject.change.${first.change}`]}`, text: `${paragraphs.join('\n\n')}\n` };
}

/** Anybody can forge this mail, so it asks for a check with two guardians before it gives a link. */
export function renderNewHome(about: OwnerContext & { readonly home: Pick<AppHome, 'url' | 'holder'> }): {
  readonly subject: string;
  readonly text: string;
} {
  const { messages } = messagesIn(about.language);
  const paragraphs = [
    fill(messages.home, { federation: about.federation, url: about.home.url, holder: about.home.holder }),
    ...withLink(messages['act.home'], '/move', about),
    messages['home.after'],
    ...closingOf(about),
  ];
  return { subject: `Wardkeep: ${messages['subject.home']}`, text: `${paragraphs.join('\n\n')}\n` };
}

export function renderYearly(about: OwnerContext & { readonly offLink: string; readonly isWordless?: boolean }): {
  readonly subject: string;
  readonly text: string;
} {
  const { messages } = messagesIn(about.language);
  const paragraphs = [
    ...withLink(fill(messages.yearly, { federation: about.federation }), '/backups', about),
    messages[about.isWordless === true ? 'act.yearly.wordless' : 'act.yearly'],
    `${messages['yearly.off']}\n${about.offLink}`,
    ...closingOf(about),
  ];
  return { subject: `Wardkeep: ${messages['subject.yearly']}`, text: `${paragraphs.join('\n\n')}\n` };
}
