import { Badge, Group, Text } from '@mantine/core';
import { ErrorNotice, Hint, Page, PublicWords, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useFederation, useMe } from '../../api/queries.js';
import { Fact } from '../../shell/facts.js';
import { Loading } from '../../shell/loading.js';
import { ReshareSection } from '../reshare/reshare-notices.js';
import { SuiteSection } from '../reshare/suite-section.js';
import { HomeSection } from './app-home/home-section.js';
import { ConfigFacts } from './config-facts.js';
import { findSelf, isOutOfService } from './find-self.js';
import { InactiveNotice } from './inactive-notice.js';
import { PeerRow } from './peer-row.js';
import { TermsSection } from './terms-section.js';
import { UrlForm } from './url-form.js';
import { WindingDown } from './winding-down.js';

const EVERY_MS = 10_000;

function ConfigHistory(): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const history = useAdminQuery('configHistory');
  return (
    <SectionCard title={t('history.title')} text={t('history.text')}>
      <ErrorNotice error={history.error} />
      <ul className="admin-list">
        {history.data?.configs.map((config, at) => (
          <li key={config.configId} className="admin-row">
            <Group justify="space-between">
              <Text fw={600}>{t('federation.epoch', { epoch: config.epoch })}</Text>
              {at === 0 ? <Badge color="green">{t('history.inForce')}</Badge> : null}
            </Group>
            <Text size="sm">{format.list(config.guardians.map((guardian) => guardian.name))}</Text>
            <Hint>{config.sealedAt === null ? '' : t('history.sealed', { time: format.time(config.sealedAt) })}</Hint>
            <Text size="xs" c="dimmed" className="ward-mono">
              {config.configId}
            </Text>
          </li>
        ))}
      </ul>
    </SectionCard>
  );
}

export default function FederationPage(): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(EVERY_MS);
  const isAdmin = useMe().data?.role === 'admin';
  const federation = useFederation(EVERY_MS);
  const found = federation.data;
  const self = findSelf(found?.config);
  const maySign = isAdmin && !isOutOfService(found);
  return (
    <Page title={found?.config?.name ?? t('federation.title')} text={t('federation.text')}>
      <ErrorNotice error={federation.error} />
      {found === undefined ? <Loading /> : null}
      {found === undefined ? null : <InactiveNotice status={found} />}
      {found === undefined ? null : (
        <>
          <SectionCard title={t('federation.peers')} text={t('federation.peersText')}>
            <ul className="admin-list">
              {found.peers.map((peer) => (
                <PeerRow
                  key={peer.index}
                  peer={peer}
                  isAttended={found.instances.some((one) => one.guardian === peer.index && one.isAttended)}
                  contact={found.config?.guardians.find(({ index }) => index === peer.index)?.contact}
                  now={now}
                  version={found.node.softwareVersion}
                />
              ))}
            </ul>
          </SectionCard>
          <SectionCard title={t('federation.own')}>
            <dl className="admin-facts">
              <Fact label={t('node.name')} value={self?.name} />
              <Fact label={t('node.contact')} value={self?.contact} />
              <Fact label={t('peer.version')} value={found.node.softwareVersion} />
              <Fact label={t('federation.clock')} value={format.time(found.node.time)} />
            </dl>
            {isAdmin && self !== undefined ? (
              <UrlForm key={`${self.urls.join()} ${self.contact}`} urls={self.urls} contact={self.contact} />
            ) : null}
          </SectionCard>
        </>
      )}
      {found?.config === undefined || found.config === null ? null : (
        <>
          <SectionCard title={t('federation.rules')} text={t('federation.epoch', { epoch: found.config.epoch })}>
            <ConfigFacts config={found.config} />
            <Text fw={600}>{t('federation.fingerprint')}</Text>
            <PublicWords kind="fingerprint" words={found.config.fingerprint} label={t('federation.fingerprint')} />
          </SectionCard>
          <HomeSection config={found.config} isAdmin={maySign} />
          <SuiteSection config={found.config} isAdmin={isAdmin} />
          <ReshareSection />
          <TermsSection config={found.config} isAdmin={maySign} />
          <ConfigHistory />
          <WindingDown config={found.config} standing={found.windingDown} isAdmin={maySign} />
        </>
      )}
    </Page>
  );
}
