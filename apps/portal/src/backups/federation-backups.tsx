import { Button, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { Icon, useNow } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { portalClient } from '../device/client.js';
import { fullName } from '../shell/full-name.js';
import { CheckIns } from './check-ins.js';
import { ownersOf, presentNameOf } from './enrolment/same-owner.js';
import { useDeathReport } from './list/death-report.js';
import { ItemDetails } from './list/item-details.js';
import { ItemRow } from './list/item-row.js';
import { findMostUrgent, type Item } from './list/item-state.js';
import { NextStepSection } from './list/next-step.js';
import { StatusLine } from './list/status-line.js';
import { type Listed, useNextStep } from './list/use-next-step.js';
import { findingsOf, itemsOf } from './notices/findings.js';
import { useCheckUp } from './use-check-up.js';
import './list/list.css';

/** The backups with one set of guardians: a status line, the next step, and a row for each item. */
export function FederationBackups({ federation, overview }: Omit<Listed, 'items'>): React.JSX.Element {
  const { t } = useTranslation('later');
  const { federationId } = federation;
  const { checkUp } = useCheckUp(federationId);
  const found = checkUp.data;
  const items = itemsOf({ federation, found }, overview);
  const listed = { federation, overview, items };
  const isShared = ownersOf(overview.backups, useNow(60_000)).length > 1;
  const whose = ({ backup }: Item): string | null => {
    const name = isShared ? presentNameOf([backup]) : null;
    return name === null ? null : fullName(name);
  };
  const mostUrgent = findMostUrgent(items);
  const isAlarmed = findingsOf({ federation, found, error: null }, overview).some(({ kind }) => kind !== 'unchecked');
  const isReportedDead = useDeathReport(found);
  const next = useNextStep(listed, isAlarmed);
  const { kind, backupId } = next.step ?? {};
  const warnedOf = kind === 'mail' || kind === 'warnings' ? backupId : undefined;
  const [isMoveSeen, setMoveSeen] = useState(false);
  if (kind === 'moved' && !isMoveSeen) setMoveSeen(true);
  // If this fails, she only sees the notice once more.
  const { mutate: forgetMove } = useMutation({
    mutationFn: () => portalClient().forgetMove(federationId),
    networkMode: 'always',
  });
  useEffect(() => (isMoveSeen ? () => forgetMove() : undefined), [isMoveSeen, forgetMove]);
  // If this fails, the start page only goes on asking her to review.
  const { mutate: recordReview } = useMutation({
    mutationFn: () => portalClient().recordReview(federationId),
    networkMode: 'always',
  });
  const isHeard = found?.isHeard === true;
  useEffect(() => (isHeard ? recordReview() : undefined), [isHeard, recordReview]);
  return (
    <Stack gap="md">
      {items.length < overview.backups.length ? (
        <Text fw={650} size="lg">
          {federation.name}
        </Text>
      ) : null}
      <StatusLine {...listed} isAlarmed={isAlarmed} />
      <NextStepSection {...listed} {...next} />
      <ul className="portal-items">
        {items.map((item) => (
          <ItemRow key={item.backup.backupId} item={item} owner={whose(item)} isMostUrgent={item === mostUrgent}>
            <ItemDetails
              {...{ item, federation }}
              hasWarnings={(found !== undefined || checkUp.isFetched) && item.backup.backupId !== warnedOf}
            />
          </ItemRow>
        ))}
      </ul>
      {isReportedDead || kind === 'checkIn' ? null : (
        <CheckIns isRoutine backups={overview.backups} federation={federation} />
      )}
      <Button variant="default" leftSection={<Icon name="print" />} component={Link} to={`/kit/${federationId}`}>
        {t('backups.kit')}
      </Button>
    </Stack>
  );
}
