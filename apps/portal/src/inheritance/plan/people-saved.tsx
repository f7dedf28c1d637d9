import { Button } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import type { BeneficiaryEffects } from '@wardkeep/client/internal';
import { Icon, Page, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { RenewalLinks } from '../../backups/renewal-links.js';
import { UnrestoredNotice } from '../../backups/unrestored-notice.js';
import { PeopleChanges } from './people-changes.js';
import { OtherItemsNotice } from '../../backups/missing-items-notices.js';

/** Leads from a change of beneficiaries to a new phrase and new letters. */
export function PeopleSaved({
  effects,
  backups,
}: {
  readonly effects: BeneficiaryEffects;
  readonly backups: readonly BackupOverview[];
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const hasOwnPhrase = effects.otherPhraseIn.length > 0;
  return (
    <Page title={t('family.changed.title')}>
      <PeopleChanges effects={effects} isSaved />
      <UnrestoredNotice />
      <OtherItemsNotice />
      {effects.suggestsNewPhrase || hasOwnPhrase ? (
        <SectionCard
          title={t('family.changed.phrase')}
          text={t(hasOwnPhrase ? 'family.changed.theirs' : 'family.changed.fresh')}
        >
          <RenewalLinks backups={backups} action={t('family.changed.renew')} />
        </SectionCard>
      ) : null}
      <Button size="lg" variant="light" leftSection={<Icon name="print" />} component={Link} to="/inheritance/letters">
        {t('newName.letters')}
      </Button>
      <Button size="lg" variant="default" component={Link} to="/inheritance">
        {t('letters.done')}
      </Button>
    </Page>
  );
}
