import { Alert, Button, Text } from '@mantine/core';
import type { ReshareView } from '@wardkeep/operator';
import { ErrorNotice, Icon, Page, UnsavedInputGuard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'react-router';
import { useAdminQuery, useFederation, useMe } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { findSelf } from '../federation/find-self.js';
import { LeavingNotice } from '../survival/leaving-notice.js';
import { ProposeReshare } from './propose-reshare.js';
import { ReshareMisconduct } from './reshare-misconduct.js';
import { ResharePanel } from './reshare-panel.js';
import { hasSay, isUnderWay } from './reshare-progress.js';
import { ReshareSteps } from './reshare-steps.js';
import { useNames } from './use-names.js';

/** Polled, because progress on other nodes raises no event here. */
const EVERY_MS = 4000;

/** Shows the backups that this node still lacks, and each source guardian's problem. */
function ReshareTransfer({ reshare }: { readonly reshare: ReshareView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const namesOf = useNames(reshare);
  if (reshare.transfer === undefined) return null;
  const { missing, locked, sources } = reshare.transfer;
  return (
    <Alert color="orange" icon={<Icon name="clock" />} title={t('reshare.transfer.title')} role="status">
      {missing === 0 ? null : <Text size="sm">{t('reshare.transfer.missing', { number: missing })}</Text>}
      {locked === 0 ? null : <Text size="sm">{t('reshare.transfer.locked', { number: locked })}</Text>}
      {sources.map(({ index, cause, code }) => (
        <Text size="sm" key={index}>
          {t(`reshare.transfer.causes.${cause}`, { name: namesOf([index])[0], code })}
        </Text>
      ))}
      <Text size="sm">{t('reshare.transfer.advice')}</Text>
    </Alert>
  );
}

interface ReshareOutcomeProps {
  readonly reshare: ReshareView;
  /** This guardian's index. */
  readonly self: number | null;
}

/** The result of the last reshare, and the guardians that still have to destroy old keys. */
function ReshareOutcome({ reshare, self }: ReshareOutcomeProps): React.JSX.Element {
  const { t } = useTranslation();
  if (reshare.stage === 'aborted') {
    return (
      <Alert color="gray" icon={<Icon name="info" />} title={t('reshare.aborted')} role="status">
        {t('reshare.abortedText')}
      </Alert>
    );
  }
  const hasLeft = reshare.leaving.some((index) => index === self);
  const hasJoined = reshare.joining.some((index) => index === self);
  return (
    <>
      <Alert color="green" icon={<Icon name="check" />} title={t('reshare.over')} role="status">
        {t('reshare.overText')}
      </Alert>
      {hasLeft ? <LeavingNotice /> : null}
      {hasJoined || hasLeft ? null : (
        <Alert color="yellow" icon={<Icon name="shield" />} title={t('reshare.oldFiles.title')} role="status">
          {t('reshare.oldFiles.risk')} {t('reshare.oldFiles.staying')}
        </Alert>
      )}
      <ReshareMisconduct reshare={reshare} />
      <ReshareSteps reshare={reshare} />
    </>
  );
}

export default function ResharePage(): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const federation = useFederation(30_000);
  const { config = null, peers = [], self = null } = federation.data ?? {};
  const answer = useAdminQuery('reshares', { everyMs: EVERY_MS });
  const reshares = answer.data?.reshares ?? [];
  const running = reshares.filter(isUnderWay);
  const last = running.length === 0 ? reshares[0] : undefined;
  const [search] = useSearchParams();
  const [isOpen, setOpen] = useState(search.has('propose'));
  const mayPropose =
    answer.data !== undefined && running.length === 0 && config !== null && findSelf(config) !== undefined;
  return (
    <Page title={t('reshare.title')} text={t('reshare.text')}>
      <ErrorNotice error={answer.error ?? federation.error} />
      {answer.isPending || federation.isPending ? <Loading /> : null}
      {reshares[0] === undefined ? null : <ReshareTransfer reshare={reshares[0]} />}
      {running.map((reshare) => (
        <ResharePanel
          key={reshare.reshareId}
          reshare={reshare}
          isAdmin={isAdmin && hasSay(reshare, { config, self })}
        />
      ))}
      {last === undefined ? null : <ReshareOutcome reshare={last} self={self} />}
      {mayPropose && !isAdmin ? <Text>{t('reshare.onlyAdmin')}</Text> : null}
      {mayPropose && isAdmin && last !== undefined && !isOpen ? (
        <div>
          <Button variant="default" onClick={() => setOpen(true)}>
            {t('reshare.again')}
          </Button>
        </div>
      ) : null}
      {mayPropose && isAdmin && (last === undefined || isOpen) ? (
        <UnsavedInputGuard isStored={false}>
          <ProposeReshare config={config} peers={peers} onDone={() => setOpen(false)} />
        </UnsavedInputGuard>
      ) : null}
    </Page>
  );
}
