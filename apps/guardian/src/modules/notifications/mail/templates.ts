// Mail to owners, the people they named, and claimants. Mail is not confidential, so it names only guardians, and no link in it releases anything.
import type { AwaitedGuardians, ClaimantStep, ClaimKind } from '@wardkeep/protocol/internal';
import { claimantEn, type ClaimantMessages } from './messages/claimant.en.js';
import { claimantEs } from './messages/claimant.es.js';
import { en, type Messages } from './messages/en.js';
import { es } from './messages/es.js';
import type { MailLinks } from './mail-links.js';
import type { NotificationEvent } from '../queue/notification.repository.js';
import type { PlanPosition } from '../queue/recipients.service.js';
import type { Topic } from '../queue/topic.js';

interface Language {
  readonly locale: string;
  readonly messages: Messages;
  readonly claimant: ClaimantMessages;
}

const ENGLISH: Language = { locale: 'en-GB', messages: en, claimant: claimantEn };
const SPANISH: Language = { locale: 'es', messages: es, claimant: claimantEs };

/** What every mail says of the federation. */
export interface Sender {
  readonly federation: string;
  /** Without their addresses: a reader would open them, and a guardian's server may show her any page. */
  readonly guardians: readonly { readonly name: string; readonly contact: string }[];
  readonly links: MailLinks;
}

export interface MailContext extends Sender {
  readonly kind: Topic['kind'] | 'will';
  readonly event: NotificationEvent;
  readonly isReminder: boolean;
  readonly role: PlanPosition['role'];
  /** ISO 639-1. Unsupported languages fall back to English. */
  readonly language: string;
  /** Value of `{date}`, in milliseconds since 1970. For `certified`, null says that guardians have yet to restart all waits. */
  readonly date: number | null;
  /** The earliest time before `date` from which the claim can reach another item under this address. */
  readonly soonerDate?: number | null;
  /** When the claim was opened, or the event happened if it concerns no claim. */
  readonly since: number;
  readonly finishedAt?: Topic['finishedAt'];
  /** For a release or an end: whether the claim can still reach another item under this address, or has. */
  readonly rest?: 'threatened' | 'released' | undefined;
  readonly isVetoed?: boolean;
  /** Whether what has stopped the claim is a dispute, which must not pass for the owner's veto. */
  readonly isDisputed?: boolean;
  /** Whether guardians have overridden a key with which the reader would veto. */
  readonly isOverridden?: boolean;
  /** Whether a mail about backups covers wills too. */
  readonly hasWills?: boolean;
  readonly pauseLink?: string | undefined;
  /** Given while she can veto. Her link names the claim, so that a device can veto one that it cannot see. */
  readonly claimId?: string | undefined;
}

export const messagesIn = (language: string): Language => (language === 'es' ? SPANISH : ENGLISH);

/** Times are in UTC, because a node does not know the reader's time zone. */
export function formatTime(locale: string, time: number | null): string {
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
  const { role, federation, finishedAt = null, soonerDate = null } = about;
  const { locale, messages } = messagesIn(about.language);
  const isOwner = role === 'owner';
  const values = {
    federation,
    date: formatTime(locale, about.date),
    sooner: formatTime(locale, soonerDate),
    since: formatTime(locale, about.since),
    finished: formatTime(locale, finishedAt),
  };
  const translate = (key: string): string => {
    if (!Object.hasOwn(messages, key)) throw new Error(`missing mail text ${key}`);
    return fill(messages[key as keyof Messages], values);
  };
  const text = textOf(about);
  // Waits that end within the same minute read as one date.
  const hasSooner = soonerDate !== null && values.sooner !== values.date;
  const paragraphs = [
    translate(about.event === 'certified' && about.date === null ? `${text}.undated` : text),
    ...(hasSooner ? [translate(isOwner ? 'also.sooner' : 'also.sooner.others')] : []),
    ...detailsOf(about).map(translate),
    ...withLink(translate(`act.${actOf(about)}`), routeOf(about), about),
    ...otherWaysOf(about, messages),
    ...closingOf(about),
  ];
  const subject = translate(`subject.${text}`);
  const title = about.isReminder ? fill(messages.reminder, { subject }) : subject;
  return { subject: `Wardkeep: ${title}`, text: `${paragraphs.join('\n\n')}\n` };
}

/** Only owners have a list of backups to link to. */
function routeOf({ role, claimId }: MailContext): string {
  if (role !== 'owner') return '/';
  return claimId === undefined ? '/backups' : `/backups?claim=${claimId}`;
}

/** The paragraphs for an owner who cannot veto. */
function otherWaysOf(about: MailContext, messages: Messages): string[] {
  const { event, rest, isOverridden = false, claimId, pauseLink } = about;
  const asksForVeto = rest === 'threatened' || !['ended', 'released', 'overruled'].includes(event);
  const pause = messages[isOverridden ? 'act.blocked.pause' : 'act.pause'];
  return [
    ...(claimId !== undefined && asksForVeto ? [messages['act.no-keys']] : []),
    ...(isOverridden && asksForVeto ? [messages['act.blocked']] : []),
    ...(pauseLink === undefined ? [] : [`${pause}\n${pauseLink}`]),
  ];
}

/** An executor may not know of the plan, so their version mentions neither the owner nor a death. */
export function renderGuardianChange(
  about: Pick<MailContext, 'role' | 'language' | 'since' | keyof Sender> & {
    /** The approval threshold before the change, and today. */
    readonly approvals?: { readonly before: number; readonly now: number };
  },
): { readonly subject: string; readonly text: string } {
  const { locale, messages } = messagesIn(about.language);
  const reader = about.role === 'owner' ? 'owner' : 'others';
  const { before = 0, now = 0 } = about.approvals ?? {};
  const values = { federation: about.federation, before: String(before), now: String(now) };
  const paragraphs = [
    [fill(messages[`changed.${reader}`], values), ...about.guardians.map(contactLine)].join('\n'),
    ...(reader === 'owner' && now < before ? [fill(messages['changed.fewer'], values)] : []),
    fill(messages['when.changed'], { since: formatTime(locale, about.since) }),
    ...withLink(messages[`act.changed.${reader}`], reader === 'owner' ? '/backups' : '/', about),
    fill(messages['changed.address'], { address: about.links.ownUrl }),
    ...(reader === 'owner' ? [messages['changed.papers']] : []),
    messages.foot,
  ];
  return { subject: `Wardkeep: ${messages[`subject.changed.${reader}`]}`, text: `${paragraphs.join('\n\n')}\n` };
}

export function renderRehearsal(
  language: string,
  federation: string,
  at: number,
): { readonly subject: string; readonly text: string } {
  const { locale, messages } = messagesIn(language);
  const paragraphs = [
    fill(messages.rehearsal, { federation, date: formatTime(locale, at) }),
    messages['act.rehearsal'],
    messages.foot,
  ];
  return { subject: `Wardkeep: ${messages['subject.rehearsal']}`, text: `${paragraphs.join('\n\n')}\n` };
}

interface ClaimantContext extends Pick<MailContext, 'language' | keyof Sender> {
  readonly kind: ClaimKind;
  readonly step: ClaimantStep;
  /** Given if the step's date is unknown. */
  readonly awaited?: AwaitedGuardians | null;
  /** Milliseconds since 1970. */
  readonly openedAt: number;
}

/**
 * Renders one step of a claim. It quotes nothing that the claimant typed, since the address may be someone else's. For the same
 * reason its link opens the start page, which lists the device's claims: a claim's id would reveal its words.
 */
export function renderClaimantStep(about: ClaimantContext): { readonly subject: string; readonly text: string } {
  const { event, date, count, total, isDisputed, cause, isWordless, hasUnmatched, claimAgainAt } = about.step;
  const { awaited = null } = about;
  const { locale, claimant } = messagesIn(about.language);
  const values = {
    federation: about.federation,
    opened: new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeZone: 'UTC' }).format(about.openedAt),
    date: formatTime(locale, date),
    again: formatTime(locale, claimAgainAt ?? null),
    count: String(count),
    total: String(total),
    needed: String(awaited?.needed ?? ''),
    names: (awaited?.guardians ?? []).map(({ name }) => name).join(', '),
  };
  const byKind: Readonly<Partial<Record<string, string>>> = claimant;
  const translate = (key: keyof ClaimantMessages) => fill(byKind[`${about.kind}.${key}`] ?? claimant[key], values);
  const usual = event === 'ready' && count < total && about.kind === 'inheritance' ? 'ready.some' : event;
  const name = isDisputed === true ? (date === null ? 'disputed' : 'overridden') : awaited === null ? usual : 'undated';
  const paragraphs = [
    translate('about'),
    ...(cause === undefined ? [] : [translate(`voided.${cause}`)]),
    translate(isWordless === true && (name === 'ready' || name === 'ready.some') ? `${name}.wordless` : name),
    ...(hasUnmatched === true ? [translate('also.unmatched')] : []),
    ...(claimAgainAt === undefined ? [] : [translate('also.loosened')]),
    ...withLink(translate('page'), '/', about),
    translate('page.elsewhere'),
    [translate('guardians'), ...about.guardians.map(contactLine)].join('\n'),
    translate('foot'),
  ];
  return { subject: `Wardkeep: ${translate(`subject.${name}`)}`, text: `${paragraphs.join('\n\n')}\n` };
}

const contactLine = ({ name, contact }: Sender['guardians'][number]): string => `${name}: ${contact}`;

/** A paragraph that ends in a link to a screen of the app. Without a home, another says whose page the link opens. */
export function withLink(text: string, route: string, about: Pick<MailContext, 'language' | 'links'>): string[] {
  const { messages } = messagesIn(about.language);
  return [`${text}\n${about.links.to(route)}`, ...(about.links.hasHome ? [] : [messages['link.no-home']])];
}

/** The last paragraphs of a mail: the guardians' contacts, and what they never ask. */
export function closingOf({ language, guardians }: Pick<MailContext, 'language' | 'guardians'>): string[] {
  const { messages } = messagesIn(language);
  return [[messages.guardians, ...guardians.map(contactLine)].join('\n'), messages.foot];
}

/** The key of the first paragraph and of the subject. */
function textOf({ kind, event, role, rest, isVetoed, isDisputed = false }: MailContext): string {
  if (event === 'ended' && isDisputed && rest === undefined) return role === 'owner' ? 'disputed' : 'others.disputed';
  if (role !== 'owner') return `others.${event}`;
  if (event === 'ended' && rest !== undefined) return `stopped.${rest}`;
  if (event === 'overruled' && isVetoed === false) return 'overridden';
  return `${kind}.${event}`;
}

/** The keys of the paragraphs that name further items and date the event. */
function detailsOf({ kind, event, role, rest, hasWills, finishedAt, isDisputed }: MailContext): string[] {
  if (kind === 'loss' || kind === 'reshare') return ['when.checked'];
  if (!['recovery', 'inheritance', 'will'].includes(kind)) return [`when.${kind}`];
  return [
    ...(hasWills === true && event !== 'ended' ? ['also.wills'] : []),
    ...(event === 'released' && role === 'owner' && rest === 'threatened' ? ['also.threatened'] : []),
    finishedAt === undefined || (event === 'ended' && isDisputed === true) ? 'when.claim' : 'when.finished',
  ];
}

function actOf(about: MailContext): string {
  const { kind, event, role, rest } = about;
  const isOver = ['ended', 'released', 'answered'].includes(event);
  if (role !== 'owner') return isOver && rest !== 'threatened' ? 'others.ended' : 'others.open';
  if (textOf(about) !== `${kind}.${event}`) return textOf(about);
  if (event === 'ended' && about.isOverridden === true) return 'ended.blocked';
  if (event === 'ended' || event === 'overruled') return event;
  if (event === 'ready' && kind !== 'inheritance') return `${kind}.ready`;
  return `${kind}.${isOver ? 'released' : 'open'}`;
}

export const fill = (text: string, values: Readonly<Record<string, string>>): string =>
  text.replaceAll(/\{(\w+)\}/g, (_, name: string) => values[name] ?? '');
