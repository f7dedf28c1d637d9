// Mail to owners, the people they named, and claimants. Mail is not confidential, so it names only guardians and has no secret.
import type { ClaimantStep, ClaimKind } from '@wardkeep/protocol/internal';
import { claimantEn, type ClaimantMessages } from './messages/claimant.en.js';
import { claimantEs } from './messages/claimant.es.js';
import { en, type Messages } from './messages/en.js';
import { es } from './messages/es.js';
import type { GuardianAddress } from '../queue/guardian-change.service.js';
import type { NotificationEvent } from '../queue/notification.repository.js';
import type { PlanPosition } from '../queue/recipients.service.js';
import type { Topic } from '../queue/topic.service.js';

interface Language {
  readonly locale: string;
  readonly messages: Messages;
  readonly claimant: ClaimantMessages;
}

const ENGLISH: Language = { locale: 'en-GB', messages: en, claimant: claimantEn };
const SPANISH: Language = { locale: 'es', messages: es, claimant: claimantEs };

export interface MailContext {
  readonly kind: Topic['kind'] | 'will';
  readonly event: NotificationEvent;
  readonly isReminder: boolean;
  readonly role: PlanPosition['role'];
  /** ISO 639-1. Unsupported languages fall back to English. */
  readonly language: string;
  readonly federation: string;
  /** Value of `{date}`, in milliseconds since 1970. */
  readonly date: number | null;
  /** URL of this guardian's portal. */
  readonly portal: string;
  readonly guardians: readonly { readonly name: string; readonly contact: string }[];
}

const messagesIn = (language: string): Language => (language === 'es' ? SPANISH : ENGLISH);

/** Times are in UTC, because a node does not know the reader's time zone. */
function formatTime(locale: string, time: number | null): string {
  const format = new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC' });
  return time === null ? '' : `${format.format(time)} UTC`;
}

/** Renders the mail with which an owner confirms an address. */
export function renderCode(
  language: string,
  values: { readonly code: string; readonly federation: string },
): { readonly subject: string; readonly text: string } {
  const { messages } = messagesIn(language);
  const text = `${fill(messages.code, values)}\n\n${messages.foot}\n`;
  return { subject: `Wardkeep: ${fill(messages['subject.code'], values)}`, text };
}

export function renderNotification(about: MailContext): { readonly subject: string; readonly text: string } {
  const { kind, event, role, federation, guardians } = about;
  const { locale, messages } = messagesIn(about.language);
  const isOwner = role === 'owner';
  const values = { federation, date: formatTime(locale, about.date) };
  const translate = (key: string): string => {
    if (!Object.hasOwn(messages, key)) throw new Error(`missing mail text ${key}`);
    return fill(messages[key as keyof Messages], values);
  };
  // Only owners have a list of backups to link to.
  const link = `${about.portal.replace(/\/+$/, '')}/#/${isOwner ? 'backups' : ''}`;
  const paragraphs = [
    translate(isOwner ? `${kind}.${event}` : `others.${event}`),
    `${translate(`act.${actOf(about)}`)}\n${link}`,
    [translate('guardians'), ...guardians.map(({ name, contact }) => `${name}: ${contact}`)].join('\n'),
    translate('foot'),
  ];
  const subject = translate(`subject.${isOwner ? kind : 'others'}.${event}`);
  const title = about.isReminder ? fill(messages.reminder, { subject }) : subject;
  return { subject: `Wardkeep: ${title}`, text: `${paragraphs.join('\n\n')}\n` };
}

/** An executor may not know of the plan, so their version mentions neither the owner nor a death. */
export function renderGuardianChange(
  about: Pick<MailContext, 'role' | 'language' | 'federation'> & { readonly guardians: readonly GuardianAddress[] },
): { readonly subject: string; readonly text: string } {
  const { messages } = messagesIn(about.language);
  const reader = about.role === 'owner' ? 'owner' : 'others';
  const values = { federation: about.federation };
  const paragraphs = [
    fill(messages[`changed.${reader}`], values),
    ...about.guardians.map(addressLines),
    messages[`act.changed.${reader}`],
    messages.foot,
  ];
  return { subject: `Wardkeep: ${messages[`subject.changed.${reader}`]}`, text: `${paragraphs.join('\n\n')}\n` };
}

export function renderRehearsal(
  language: string,
  federation: string,
): { readonly subject: string; readonly text: string } {
  const { messages } = messagesIn(language);
  const paragraphs = [fill(messages.rehearsal, { federation }), messages['act.rehearsal'], messages.foot];
  return { subject: `Wardkeep: ${messages['subject.rehearsal']}`, text: `${paragraphs.join('\n\n')}\n` };
}

interface ClaimantContext extends Pick<MailContext, 'language' | 'federation'> {
  readonly kind: ClaimKind;
  readonly step: ClaimantStep;
  /** Milliseconds since 1970. */
  readonly openedAt: number;
  readonly guardians: readonly GuardianAddress[];
}

/**
 * Renders one step of a claim. It quotes nothing that the claimant typed, since the address may be someone else's. It has no
 * link to the claim, whose key is stored under whichever guardian's web address the claimant used.
 */
export function renderClaimantStep(about: ClaimantContext): { readonly subject: string; readonly text: string } {
  const { event, date, count, total } = about.step;
  const { locale, claimant } = messagesIn(about.language);
  const values = {
    federation: about.federation,
    opened: new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeZone: 'UTC' }).format(about.openedAt),
    date: formatTime(locale, date),
    count: String(count),
    total: String(total),
  };
  const byKind: Readonly<Partial<Record<string, string>>> = claimant;
  const translate = (key: keyof ClaimantMessages) => fill(byKind[`${about.kind}.${key}`] ?? claimant[key], values);
  const name = event === 'ready' && count < total && about.kind === 'inheritance' ? 'ready.some' : event;
  const paragraphs = [
    translate('about'),
    translate(name),
    translate('page'),
    translate('guardians'),
    ...about.guardians.map(addressLines),
    translate('foot'),
  ];
  return { subject: `Wardkeep: ${translate(`subject.${name}`)}`, text: `${paragraphs.join('\n\n')}\n` };
}

const addressLines = ({ name, contact, urls }: GuardianAddress): string => [`${name}: ${contact}`, ...urls].join('\n');

function actOf({ kind, event, role }: MailContext): string {
  const isOver = event === 'ended' || event === 'released' || event === 'answered';
  if (role !== 'owner') return isOver ? 'others.ended' : 'others.open';
  if (event === 'ended' || event === 'overruled') return event;
  if (event === 'ready' && (kind === 'recovery' || kind === 'will')) return `${kind}.ready`;
  return `${kind}.${isOver ? 'released' : 'open'}`;
}

const fill = (text: string, values: Readonly<Record<string, string>>): string =>
  text.replaceAll(/\{(\w+)\}/g, (_, name: string) => values[name] ?? '');
