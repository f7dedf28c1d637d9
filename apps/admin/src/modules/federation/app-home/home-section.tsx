import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useForm } from '@mantine/form';
import { type ConfigView, type HomeView, OFFERED_HOME } from '@wardkeep/operator';
import { ConfirmByHold, ErrorNotice, Hint, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../../api/queries.js';
import { useAction } from '../../../api/use-action.js';
import { guardianName } from '../find-self.js';
import { HomeFacts, homeFaults, HomeFields, homeOf } from './home-fields.js';

interface Props {
  readonly config: ConfigView;
  readonly isAdmin: boolean;
}

const refetch = ['home', 'invites'];

function HomeProposal(props: Props & { readonly proposal: HomeView['proposals'][number] }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const sign = useAction('signHome', { refetch, done: t('terms.signed') });
  const { url, holder, signedBy, isSigned } = props.proposal;
  const names = signedBy.map((index) => guardianName(props.config.guardians, index));
  const needed = props.config.approvalThreshold;
  return (
    <li className="admin-row">
      <Stack gap="sm">
        <Text fw={650}>{t('appHome.proposal')}</Text>
        <HomeFacts home={props.proposal} />
        <Text size="sm">{t('terms.signers', { names: format.list(names), count: names.length, needed })}</Text>
        <Hint>{t(isSigned ? 'terms.waiting' : 'appHome.refuse')}</Hint>
        <ErrorNotice error={sign.error} />
        {props.isAdmin && !isSigned ? (
          <ConfirmByHold
            label={t('appHome.sign')}
            loading={sign.isPending}
            onConfirm={() => sign.mutate({ body: { url, holder } })}
          />
        ) : null}
      </Stack>
    </li>
  );
}

function ProposeHome(props: { readonly url: string; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const form = useForm({ initialValues: { url: props.url, holder: '' }, validate: homeFaults });
  const propose = useAction('signHome', { refetch, done: t('terms.proposed'), onDone: props.onClose });
  return (
    <form onSubmit={form.onSubmit((draft) => propose.mutate({ body: homeOf(draft) }))}>
      <Stack>
        <HomeFields inputProps={(name) => form.getInputProps(name)} />
        <ErrorNotice error={propose.error} />
        <Group>
          <Button type="submit" loading={propose.isPending}>
            {t('appHome.submit')}
          </Button>
          <Button variant="subtle" onClick={props.onClose}>
            {t('common.cancel')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

/** The app's home. One guardian proposes an address, and it takes effect once a quorum has signed it. */
export function HomeSection({ config, isAdmin }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const { data: home, error } = useAdminQuery('home');
  const inForce = home?.inForce ?? null;
  const proposals = home?.proposals ?? [];
  return (
    <SectionCard title={t('appHome.title')} text={t('appHome.text', { needed: config.approvalThreshold })}>
      <ErrorNotice error={error} />
      {inForce === null ? null : <HomeFacts home={inForce} />}
      {home?.inForce === null ? (
        <Alert color="orange" icon={<Icon name="warning" />} title={t('appHome.missing')} role="status">
          {t('appHome.missingText')}
        </Alert>
      ) : null}
      {proposals.length === 0 ? null : (
        <ul className="admin-list">
          {proposals.map((proposal) => (
            <HomeProposal key={`${proposal.url} ${proposal.holder}`} {...{ proposal, config, isAdmin }} />
          ))}
        </ul>
      )}
      {isOpen && inForce !== null ? <Hint>{t('appHome.moveText')}</Hint> : null}
      {isOpen ? <ProposeHome url={inForce === null ? OFFERED_HOME : ''} onClose={() => setOpen(false)} /> : null}
      {isAdmin && !isOpen && home !== undefined ? (
        <div>
          <Button variant="default" size="sm" onClick={() => setOpen(true)}>
            {t(inForce === null ? 'appHome.name' : 'appHome.move')}
          </Button>
        </div>
      ) : null}
    </SectionCard>
  );
}
