import { useMutation } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import type { Language } from '@wardkeep/ui';
import { call } from '../../api/request.js';

/** Tells the node the signed-in operator's language, for their mail. After a failure, the next visit tells it again. */
export function LanguageSync(): null {
  const { i18n } = useTranslation();
  const { mutate } = useMutation({
    mutationFn: (language: Language) => call('setOwnLanguage', { body: { language } }),
    // Sends one change at a time, so that the last one wins.
    scope: { id: 'language' },
  });
  useEffect(() => mutate(i18n.language as Language), [mutate, i18n.language]);
  return null;
}
