import { Text, TextInput } from '@mantine/core';
import { homeChoice } from '@wardkeep/operator';
import type { HomeChoice } from '@wardkeep/protocol/internal';
import { AS_TYPED } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { tidyAddress, validateWith } from '../../../api/validate.js';
import { Facts } from '../../../shell/facts.js';

export const homeOf = ({ url, holder }: HomeChoice): HomeChoice => ({ url: tidyAddress(url), holder: holder.trim() });

/** Errors by field, for a form with `url` and `holder`. */
export const homeFaults = (draft: HomeChoice): Record<string, string> =>
  validateWith(homeChoice, { url: 'homeUrl', holder: 'homeHolder' })(homeOf(draft));

/** Asks for the app's address and its holder, and says what he is trusted with. */
export function HomeFields(props: { readonly inputProps: (name: keyof HomeChoice) => object }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      <TextInput
        label={t('appHome.url')}
        description={t('appHome.urlHint')}
        {...AS_TYPED}
        {...props.inputProps('url')}
      />
      <TextInput
        label={t('appHome.holder')}
        description={t('appHome.holderHint')}
        maxLength={120}
        {...props.inputProps('holder')}
      />
    </>
  );
}

/** A home, as every guardian sees it before signing. The address is no link, because another guardian chose it. */
export function HomeFacts({ home }: { readonly home: HomeChoice }): React.JSX.Element {
  const { t } = useTranslation();
  const facts = [
    [t('appHome.url'), home.url],
    [t('appHome.holder'), home.holder],
  ] as const;
  return (
    <>
      <Facts facts={facts} />
      <Text size="sm">{t('appHome.trust', { holder: home.holder })}</Text>
    </>
  );
}
