import { Alert, Badge, Button, Group, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { CaseView } from '@wardkeep/operator';
import { EVIDENCE_KINDS } from '@wardkeep/protocol/internal';
import { ErrorNotice, Hint, Icon, SectionCard, useFormat, useSaving } from '@wardkeep/ui';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { send } from '../../api/request.js';
import { useAction } from '../../api/use-action.js';
import { Loading } from '../../shell/loading.js';
import { evidenceBlob, matchesMediaType } from './evidence-blob.js';

type Item = CaseView['evidence'][number];

/** More than any signature, with the white space that may precede a PDF's. */
const START_BYTES = 1024;

interface Opened {
  readonly url: string;
  /** Whether the magic bytes match the media type that the claimant declared. */
  readonly isGenuine: boolean;
}

async function open(claimId: string, item: Item): Promise<Opened> {
  const response = await send('evidenceFile', { params: { claimId, digest: item.digest } });
  // A browser can keep a Blob on disk, and only its start is ever read here.
  const file = await response.blob();
  return {
    url: URL.createObjectURL(evidenceBlob(file, item.mediaType)),
    isGenuine: matchesMediaType(new Uint8Array(await file.slice(0, START_BYTES).arrayBuffer()), item.mediaType),
  };
}

function Viewer(props: { readonly item: Item; readonly opened: Opened; readonly name: string }): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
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
          onClick={() => saving.downloadFrom(opened.url, `evidence-${item.digest.slice(0, 8)}.${extension}`)}
          variant="default"
          size="sm"
          leftSection={<Icon name="download" size={16} />}
        >
          {t('evidence.save')}
        </Button>
      </div>
      {saving.notice}
    </Stack>
  );
}

function useOpened(claimId: string, item: Item) {
  const view = useMutation({ mutationFn: () => open(claimId, item) });
  const url = view.data?.url;
  useEffect(() => () => (url === undefined ? undefined : URL.revokeObjectURL(url)), [url]);
  return view;
}

function OpenPiece(props: { readonly claimId: string; readonly item: Item; readonly at: number }): React.JSX.Element {
  const { t } = useTranslation();
  const { item } = props;
  const { mutate: load, data, error, isPending } = useOpened(props.claimId, item);
  useEffect(() => {
    if (item.isHere) load();
  }, [item.isHere, load]);
  const name = `${t('evidence.piece', { number: props.at })}: ${t(`evidence.kinds.${item.kind}`)}`;
  return (
    <Stack gap="xs">
      <Text fw={600}>{name}</Text>
      {item.isHere ? null : <Badge color="yellow">{t('evidence.notHere')}</Badge>}
      {isPending ? <Loading /> : null}
      <ErrorNotice error={error} />
      {data === undefined ? null : <Viewer item={item} opened={data} name={name} />}
    </Stack>
  );
}

/** Shows some of a case's documents without a tap, for a step that depends on them. */
export function Uploads({
  caseView,
  items,
}: {
  readonly caseView: CaseView;
  readonly items: readonly Item[];
}): React.JSX.Element | null {
  const { t } = useTranslation();
  if (items.length === 0) return null;
  return (
    <Stack gap="sm" className="ward-card">
      {items.map((item) => (
        <OpenPiece key={item.digest} claimId={caseView.claimId} item={item} at={caseView.evidence.indexOf(item) + 1} />
      ))}
      <Hint>{t('evidence.forgeable')}</Hint>
    </Stack>
  );
}

function Piece(props: { readonly claimId: string; readonly item: Item; readonly at: number }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { item } = props;
  const view = useOpened(props.claimId, item);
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

/** Files from an unauthenticated claimant are stored only after a guardian confirms here that it has talked to them. */
export function AskForDocuments({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const { isAdmitted } = caseView;
  const admit = useAction('admit', { refetch: ['case', 'cases'], done: t('evidence.asked') });
  return (
    <Alert color="gray" icon={<Icon name="info" />} title={isAdmitted ? undefined : t('evidence.askTitle')}>
      <Stack gap="sm">
        <Text size="sm">{t(isAdmitted ? 'evidence.askedOthers' : 'evidence.askText')}</Text>
        <ErrorNotice error={admit.error} />
        <div>
          <Button
            size="sm"
            variant="default"
            loading={admit.isPending}
            onClick={() => admit.mutate({ params: { claimId: caseView.claimId } })}
          >
            {t(isAdmitted ? 'evidence.spoken' : 'evidence.ask')}
          </Button>
        </div>
      </Stack>
    </Alert>
  );
}

/**
 * The claimant's documents. Images are shown inline. PDFs are download-only, because browsers do not render them in a
 * sandboxed frame and an untrusted file must not run in any other.
 */
export function CaseEvidence(props: { readonly caseView: CaseView; readonly mayAsk: boolean }): React.JSX.Element {
  const { caseView, mayAsk } = props;
  const { t } = useTranslation();
  // Numbered in order of arrival, before sorting.
  const pieces = caseView.evidence
    .map((item, at) => ({ item, at: at + 1 }))
    .sort((a, b) => EVIDENCE_KINDS.indexOf(a.item.kind) - EVIDENCE_KINDS.indexOf(b.item.kind));
  return (
    <SectionCard title={t('evidence.title')} text={t('evidence.text')}>
      {mayAsk && !caseView.isAdmittedHere ? <AskForDocuments caseView={caseView} /> : null}
      {caseView.evidence.length === 0 ? (
        <Text c="dimmed">{t('evidence.none')}</Text>
      ) : (
        <ul className="admin-list">
          {pieces.map(({ item, at }) => (
            <Piece key={item.digest} claimId={caseView.claimId} item={item} at={at} />
          ))}
        </ul>
      )}
    </SectionCard>
  );
}
