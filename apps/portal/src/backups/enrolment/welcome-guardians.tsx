import { useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { element } from '../../boot/element.js';
import { drawGuardians, guardiansPicture, type InvitePreview } from '../../boot/invite-preview.js';
import { onPreview, previewOf } from '../../boot/invite-reader.js';

/** The guardians of an opened link's invite, which are verified before the worker has arrived. */
export const usePreview = (code: string): InvitePreview | null =>
  useSyncExternalStore(onPreview, () => previewOf(code));

/** Draws the guardians as the boot script does, so that nothing moves when React takes over. */
export function WelcomeGuardians({ federation }: { readonly federation: InvitePreview | null }): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const drawn =
      federation === null
        ? [guardiansPicture(), element('p', { 'data-part': 'checking' }, t('welcome.checking'))]
        : drawGuardians(federation, t('welcome.idea', { skipInterpolation: true }), i18n.language);
    // A screen reader would announce the same guardians again once the worker has joined.
    if (box.current?.textContent !== drawn.map(({ textContent }) => textContent).join(''))
      box.current?.replaceChildren(...drawn);
  }, [federation, t, i18n.language]);
  return <div ref={box} className="portal-welcome" role="status" />;
}
