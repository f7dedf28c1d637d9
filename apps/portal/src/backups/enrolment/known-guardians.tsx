import { Button, Stack } from '@mantine/core';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { Icon, SectionCard, useNow } from '@wardkeep/ui';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { fullName } from '../../shell/full-name.js';
import { NOBODY } from './person.js';
import { ownersOf } from './same-owner.js';

interface KnownGuardiansProps {
  readonly federations: readonly FederationView[];
  /** Their owners are offered by name, so that she says whose the next backup is. */
  readonly backups: readonly BackupOverview[];
  readonly onChoose: (federation: FederationView, owner?: IdentityInput) => void;
}

/** The federations that this device has joined. */
export function KnownGuardians({ federations, backups, onChoose }: KnownGuardiansProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const now = useNow(60_000);
  if (federations.length === 0) return null;
  return (
    <SectionCard title={t('join.known')}>
      <Stack gap="sm">
        {federations.map((federation) => {
          const { federationId, name } = federation;
          const theirs = backups.filter((each) => each.federationId === federationId);
          const owners = ownersOf(theirs, now);
          return (
            <Fragment key={federationId}>
              {(owners.length === 0 ? [undefined] : owners).map((owner, at) => (
                <Button
                  key={at}
                  variant="light"
                  size="lg"
                  leftSection={<Icon name="network" />}
                  onClick={() => onChoose(federation, owner)}
                >
                  {owner === undefined ? name : t('join.knownFor', { federation: name, name: fullName(owner) })}
                </Button>
              ))}
              {owners.length === 0 ? null : (
                <Button variant="subtle" onClick={() => onChoose(federation, NOBODY.identity)}>
                  {t('join.someoneElse')}
                </Button>
              )}
            </Fragment>
          );
        })}
      </Stack>
    </SectionCard>
  );
}
