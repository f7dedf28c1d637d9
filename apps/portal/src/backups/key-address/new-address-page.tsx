import { Page, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../../device/use-overview.js';
import { otherAddresses } from '../../links/other-addresses.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';
import KeyFileForm from '../../transfer/key-file-form.js';
import { AddressLinks } from './address-links.js';

/** Leads the owner through carrying her keys, as a file, to a current guardian's address. */
export default function NewAddressPage(): React.JSX.Element {
  const { t } = useTranslation('later');
  const overview = useOverview();
  const [isSaved, setSaved] = useState(false);
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  return (
    <Page title={t('move.title')} text={t('elsewhere.leftText', { host: window.location.host })}>
      <SectionCard title={t('elsewhere.leftSave')}>
        <KeyFileForm onSaved={() => setSaved(true)} />
      </SectionCard>
      <SectionCard title={t('elsewhere.leftChoose')} text={t('elsewhere.leftOpen')}>
        {isSaved ? <AddressLinks addresses={otherAddresses(overview.data.federations)} path="/move?import" /> : null}
      </SectionCard>
    </Page>
  );
}
