import { Button, Radio, Stack } from '@mantine/core';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, ErrorText, useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fullName } from '../../shell/full-name.js';
import { BringKeyOffer } from '../../transfer/bring-key.js';
import { FingerprintWords } from './federation-check.js';
import type { OwnerDraft } from './person.js';
import { readIdentity } from './read-identity.js';
import { ownersOf } from './same-owner.js';

const ORIGINS = ['inPerson', 'elsewhere'] as const;

interface WelcomeChecksProps {
  readonly federation: FederationView;
  readonly overview: DeviceOverview;
  readonly owner: OwnerDraft;
  /** She has tried to continue, so what is missing is shown. */
  readonly wasSent: boolean;
  readonly onOwner: (owner: OwnerDraft) => void;
  readonly onDone: () => void;
}

/**
 * The end of the welcome's form, once the invite is checked. An invite proves which guardians made it, but not that they
 * are the ones she trusts: unless one of them handed it to her, she compares their fingerprint.
 */
export default function WelcomeChecks(props: WelcomeChecksProps): React.JSX.Element {
  const { federation, overview, owner, wasSent, onOwner, onDone } = props;
  const { t } = useTranslation('later');
  const [origin, setOrigin] = useState<(typeof ORIGINS)[number] | null>(null);
  const [isCompared, setCompared] = useState(false);
  const earlier = overview.backups.filter(({ federationId }) => federationId === federation.federationId);
  const now = useNow();
  const { error } = readIdentity(owner.identity, now);
  const isTrusted = origin === 'inPerson' || (origin === 'elsewhere' && isCompared);
  const goOn = (): void => {
    if (error === null && isTrusted) onDone();
  };
  return (
    <>
      {/* Offered, but not assumed: the phone may be shared, and another spelling would hide this backup from her claim. */}
      {(error === null ? [] : ownersOf(earlier, now)).map((identity) => (
        <Button key={JSON.stringify(identity)} variant="light" onClick={() => onOwner({ identity })}>
          {t('join.iAm', { name: fullName(identity) })}
        </Button>
      ))}
      {wasSent ? <ErrorNotice error={error} /> : null}
      <Radio.Group size="md" label={t('welcome.origin')} value={origin} onChange={setOrigin}>
        <Stack gap="xs" mt="xs">
          {ORIGINS.map((each) => (
            <Radio key={each} size="md" value={each} label={t(`welcome.origins.${each}`)} />
          ))}
        </Stack>
      </Radio.Group>
      {origin === 'elsewhere' ? (
        <FingerprintWords federation={federation} mustCompare checked={isCompared} onChange={setCompared} />
      ) : null}
      {wasSent && !isTrusted ? (
        <ErrorText>{t(origin === null ? 'welcome.noOrigin' : 'welcome.notCompared')}</ErrorText>
      ) : null}
      {/* Enter in a field clicks this button too. */}
      <Button size="lg" type="submit" mt="xs" onClick={goOn}>
        {t('shell.next')}
      </Button>
      <BringKeyOffer />
    </>
  );
}
