import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useForm } from '@mantine/form';
import { type ConfigView, type TermsProposalView, termsRequest } from '@wardkeep/operator';
import { ConfirmByHold, ErrorNotice, Hint, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { validateWith } from '../../api/validate.js';
import { findSelf, guardianName } from './find-self.js';
import { useTermsFacts } from './terms-facts.js';
import { draftOf, type TermsDraft, termsFaults, TermsFields, termsOf } from './terms-fields.js';

interface TermsProposalProps {
  readonly proposal: TermsProposalView;
  readonly config: ConfigView;
  /** Whether this guardian has signed another proposal with the same number, and so cannot sign this one. */
  readonly hasRival: boolean;
  readonly isAdmin: boolean;
}

/** A proposed change of name or policies, compared with the current terms. */
function TermsProposal({ proposal, config, hasRival, isAdmin }: TermsProposalProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const factsOf = useTermsFacts();
  const sign = useAction('signTerms', { refetch: ['terms', 'federation'], done: t('terms.signed') });
  const { number, name, policies, signedBy, isPossible } = proposal;
  const now = factsOf(config);
  const changes = factsOf({ name, policies: { ...config.policies, ...policies } }).flatMap(([label, value], at) => {
    const old = now[at]?.[1];
    return old === value ? [] : [{ label, value, old }];
  });
  const names = signedBy.map((index) => guardianName(config.guardians, index));
  const isSigned = config.guardians.some(({ index, self }) => self && signedBy.includes(index));
  const isStuck = !isPossible || hasRival;
  return (
    <li className="admin-row">
      <Stack gap="sm">
        <Text fw={650}>{t('terms.by', { name: names[0], time: format.time(proposal.proposedAt) })}</Text>
        {changes.length === 0 ? <Text>{t('terms.same')}</Text> : null}
        <dl className="admin-facts">
          {changes.map(({ label, value, old }) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{value}</dd>
              <Text component="dd" size="sm" fw={400} c="dimmed">
                {t('terms.now', { old })}
              </Text>
            </div>
          ))}
        </dl>
        <Text size="sm">
          {t('terms.signers', { names: format.list(names), count: names.length, needed: config.approvalThreshold })}
        </Text>
        {isStuck ? (
          <Alert color="yellow" icon={<Icon name="info" />} role="status">
            {t(isPossible ? 'terms.rival' : 'terms.impossible')}
          </Alert>
        ) : (
          <Hint>{t(isSigned ? 'terms.waiting' : 'terms.refuse', { name: names[0] })}</Hint>
        )}
        <ErrorNotice error={sign.error} />
        {isAdmin && isStuck ? (
          <div>
            <Button
              variant="light"
              size="sm"
              loading={sign.isPending}
              onClick={() => sign.mutate({ body: { name, policies } })}
            >
              {t('terms.again')}
            </Button>
          </div>
        ) : null}
        {isAdmin && !isStuck && !isSigned ? (
          <ConfirmByHold
            label={t('terms.sign')}
            loading={sign.isPending}
            onConfirm={() => sign.mutate({ body: { number, name, policies } })}
          />
        ) : null}
      </Stack>
    </li>
  );
}

function ProposeTerms(props: { readonly config: ConfigView; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const validate = validateWith(termsRequest);
  const form = useForm<TermsDraft>({
    initialValues: draftOf(props.config),
    validate: (draft) => {
      const places = termsFaults(validate(termsOf(draft)));
      return Object.fromEntries(Object.entries(places).filter(([, fault]) => fault !== undefined));
    },
  });
  const propose = useAction('signTerms', {
    refetch: ['terms', 'federation'],
    done: t('terms.proposed'),
    onDone: props.onClose,
  });
  return (
    <form onSubmit={form.onSubmit((draft) => propose.mutate({ body: termsOf(draft) }))}>
      <Stack>
        <TermsFields form={form} isTrial={props.config.policies.trial === true} />
        <ErrorNotice error={propose.error} />
        <Group>
          <Button type="submit" disabled={!form.isDirty()} loading={propose.isPending}>
            {t('terms.submit')}
          </Button>
          <Button variant="subtle" onClick={props.onClose}>
            {t('common.cancel')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

/** Changes of name and policies. One guardian proposes a change, and it takes effect once a quorum has signed it. */
export function TermsSection(props: { readonly config: ConfigView; readonly isAdmin: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const { config, isAdmin } = props;
  const [isOpen, setOpen] = useState(false);
  const terms = useAdminQuery('terms');
  const proposals = terms.data?.proposals ?? [];
  const self = findSelf(config)?.index ?? 0;
  const signed = proposals.filter(({ signedBy }) => signedBy.includes(self));
  return (
    <SectionCard title={t('terms.title')} text={t('terms.text', { needed: config.approvalThreshold })}>
      <ErrorNotice error={terms.error} />
      {proposals.length === 0 ? null : (
        <ul className="admin-list">
          {proposals.map((proposal) => (
            <TermsProposal
              key={`${String(proposal.number)}-${String(proposal.signedBy[0])}`}
              proposal={proposal}
              config={config}
              hasRival={signed.some((other) => other !== proposal && other.number === proposal.number)}
              isAdmin={isAdmin}
            />
          ))}
        </ul>
      )}
      {isOpen ? <ProposeTerms config={config} onClose={() => setOpen(false)} /> : null}
      {isAdmin && !isOpen ? (
        <div>
          <Button variant="default" size="sm" onClick={() => setOpen(true)}>
            {t('terms.open')}
          </Button>
        </div>
      ) : null}
    </SectionCard>
  );
}
