import { Alert, Badge, Button, Group, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { caseView, type CaseView, EVIDENCE_KINDS } from '@wardkeep/protocol/internal';
import { ErrorNotice, Hint, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { send } from '../../api/request.js';
import { useAction } from '../../api/use-action.js';
import { evidenceBlob, matchesMediaType } from './evidence-blob.js';

type Item = CaseView['evidence'][number];

interface Opened {
  readonly url: string;
  /** Whether the magic bytes match the media type that the claimant declared. */
  readonly isGenuine: boolean;
}

async function open(claimId: string, item: Item): Promise<Opened> {
  const response = await send('evidenceFile', { params: { claimId, digest: item.digest } });
  const bytes = new Uint8Array(await response.arrayBuffer());
  return {
    url: URL.createObjectURL(evidenceBlob(bytes, item.mediaType)),
    isGenuine: matchesMediaType(bytes, item.mediaType),
  };
}

function Viewer(props: { readonly item: Item; readonly opened: Opened; readonly name: string }): React.JSX.Element {
  const { t } = useTranslation();
  const { item, opened, name } = props;
  const extension = item.mediaType.split('/')[1] ?? 'bin';
  if (!opened.isGenuine) {
    return (
      <Alert color="red" role="alert" icon={<Icon name="warning" />} title={t('evidence.fake')}>
        {t('evidence.fakeText', { type: item.mediaType })}
      </Alert>
    );
  }
  return (
    <Stack gap="sm">
      {item.mediaType === 'application/pdf' ? (
        <Alert color="gray" icon={<Icon name="info" />} title={t('evidence.pdf')}>
          {t('evidence.pdfText')}
        </Alert>
      ) : (
        <img className="admin-evidence-image" src={opened.url} alt={name} />
      )}
      <div>
        <Button
          component="a"
          href={opened.url}
          download={`evidence-${item.digest.slice(0, 8)}.${extension}`}
          variant="default"
          size="sm"
          leftSection={<Icon name="download" size={16} />}
        >
          {t('evidence.save')}
        </Button>
      </div>
    </Stack>
  );
}

function Piece(props: { readonly claimId: string; readonly item: Item; readonly at: number }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { item } = props;
  const view = useMutation({ mutationFn: () => open(props.claimId, item) });
  const url = view.data?.url;
  useEffect(() => () => (url === undefined ? undefined : URL.revokeObjectURL(url)), [url]);
  const name = t('evidence.piece', { number: props.at });
  return (
    <li className="admin-row">
      <Stack gap="sm">
        <Group justify="space-between">
          <Group gap="sm">
            <Icon name="file" />
            <Text fw={600}>{name}</Text>
            <Badge color="blue">{t(`evidence.kinds.${item.kind}`)}</Badge>
            <Badge color="gray">{item.mediaType}</Badge>
            <Hint>
              {format.bytes(item.size)} · {t('evidence.sentAt', { time: format.time(item.namedAt) })}
            </Hint>
          </Group>
          {item.isHere ? (
            <Button
              size="sm"
              variant="light"
              loading={view.isPending}
              onClick={() => (view.data === undefined ? view.mutate() : view.reset())}
            >
              {t(view.data === undefined ? 'evidence.open' : 'evidence.close')}
            </Button>
          ) : (
            <Badge color="yellow">{t('evidence.notHere')}</Badge>
          )}
        </Group>
        <ErrorNotice error={view.error} />
        {view.data === undefined ? null : <Viewer item={item} opened={view.data} name={name} />}
      </Stack>
    </li>
  );
}

function AdmitButton(props: {
  readonly one: CaseView;
  readonly label: string;
  readonly isMain?: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const admit = useAction('admit', caseView, { refetch: ['case', 'cases'], done: t('evidence.asked') });
  return (
    <>
      <ErrorNotice error={admit.error} />
      <div>
        <Button
          {...(props.isMain === true ? {} : { size: 'sm', variant: 'default' })}
          loading={admit.isPending}
          onClick={() => admit.mutate({ params: { claimId: props.one.claimId } })}
        >
          {props.label}
        </Button>
      </div>
    </>
  );
}

/** The first step of an inheritance claim. */
export function AdmitPanel({ one }: { readonly one: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SectionCard title={t('heirs.admit.askTitle')} text={t('heirs.admit.askText')}>
      <AdmitButton one={one} label={t('heirs.admit.ask')} isMain />
    </SectionCard>
  );
}

/** Files from an unauthenticated claimant are stored only after a guardian confirms here that it has talked to them. */
function AskForDocuments({ one }: { readonly one: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const { isAdmitted } = one;
  return (
    <Alert color="gray" icon={<Icon name="info" />} title={isAdmitted ? undefined : t('evidence.askTitle')}>
      <Stack gap="sm">
        <Text size="sm">{t(isAdmitted ? 'evidence.askedOthers' : 'evidence.askText')}</Text>
        <AdmitButton one={one} label={t(isAdmitted ? 'evidence.spoken' : 'evidence.ask')} />
      </Stack>
    </Alert>
  );
}

/**
 * The claimant's documents. Images are shown inline. PDFs are download-only, because browsers do not render them in a
 * sandboxed frame and an untrusted file must not run in any other.
 */
export function CaseEvidence(props: { readonly one: CaseView; readonly mayAsk: boolean }): React.JSX.Element {
  const { one, mayAsk } = props;
  const { t } = useTranslation();
  // Numbered in order of arrival, before sorting.
  const pieces = one.evidence
    .map((item, at) => ({ item, at: at + 1 }))
    .sort((a, b) => EVIDENCE_KINDS.indexOf(a.item.kind) - EVIDENCE_KINDS.indexOf(b.item.kind));
  return (
    <SectionCard title={t('evidence.title')} text={t('evidence.text')}>
      {mayAsk && !one.isAdmittedHere ? <AskForDocuments one={one} /> : null}
      {one.evidence.length === 0 ? (
        <Text c="dimmed">{t('evidence.none')}</Text>
      ) : (
        <ul className="admin-list">
          {pieces.map(({ item, at }) => (
            <Piece key={item.digest} claimId={one.claimId} item={item} at={at} />
          ))}
        </ul>
      )}
    </SectionCard>
  );
}
