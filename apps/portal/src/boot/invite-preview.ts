/** What the welcome says of an invite's guardians. The boot script and React both draw it, so it is plain DOM. */
import { ICON_PATHS } from '@wardkeep/ui/boot';
import { element } from './element.js';

/** Only ever taken from a membership that q guardians have confirmed. */
export interface InvitePreview {
  readonly name: string;
  readonly guardians: readonly { readonly name: string }[];
  readonly size: { readonly approvalThreshold: number };
}

/** Carries an {@link InvitePreview} to the boot script, which is bundled apart. */
export const PREVIEW_EVENT = 'wardkeep-invite-preview';

/** True of an old kit's link too, which only the invite's reader can tell apart. */
export const isInviteLink = (hash: string): boolean => /^#wk1/i.test(hash);

const WIDTH = 300;
const MOST_DRAWN = 7;
const UNKNOWN = ['', '', ''];

/** A lock from which one line leads to each guardian. The text beside it says the same, so screen readers skip it. */
export function guardiansPicture(names: readonly string[] = UNKNOWN): Element {
  const drawn = names.slice(0, MOST_DRAWN);
  const middle = WIDTH / 2;
  const gap = Math.min(72, WIDTH / drawn.length);
  const guardians = drawn.flatMap((name, at) => {
    const x = String(middle + (at - (drawn.length - 1) / 2) * gap);
    const isRest = at === MOST_DRAWN - 1 && names.length > MOST_DRAWN;
    const initial = isRest ? `+${String(names.length - at)}` : (/\p{L}\p{M}*/u.exec(name)?.[0] ?? '');
    return [
      element('path', { d: `M${String(middle)} 34C${String(middle)} 50 ${x} 38 ${x} 54`, 'data-part': 'line' }),
      element('circle', { cx: x, cy: '72', r: '18' }),
      element('text', { x, y: '72' }, initial),
    ];
  });
  const lock = element('path', { d: ICON_PATHS.lock, transform: `translate(${String(middle - 18)} -2) scale(1.5)` });
  const attributes = { viewBox: `0 0 ${String(WIDTH)} 92`, 'aria-hidden': 'true', class: 'portal-guardians' };
  return element('svg', attributes, ...guardians, lock);
}

/** @param idea - the message `welcome.idea`, with its placeholders */
export function drawGuardians({ name, guardians, size }: InvitePreview, idea: string, language: string): Element[] {
  const names = guardians.map((guardian) => guardian.name);
  const values = { names: new Intl.ListFormat(language).format(names), approvals: String(size.approvalThreshold) };
  const text = idea.replace(/\{\{(names|approvals)\}\}/g, (_, key: keyof typeof values) => values[key]);
  return [guardiansPicture(names), element('h2', {}, name), element('p', {}, text)];
}
