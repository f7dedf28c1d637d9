/** Confines a part that is loading or has failed, so that the rest of the page keeps its content. */
import { Button } from '@mantine/core';
import { Component, type ReactNode, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { ErrorNotice } from './error-notice.js';

interface BoundaryProps {
  /** Shown while the part loads. */
  readonly fallback?: ReactNode;
  /** A failure is forgotten when this changes. Around routes, pass the path. */
  readonly resetKey?: string;
  readonly children: ReactNode;
}

interface BoundaryState {
  readonly failure: { readonly error: unknown } | null;
}

function Failure({ error, onRetry }: { readonly error: unknown; readonly onRetry: () => void }): React.JSX.Element {
  const { t } = useTranslation('ui');
  return (
    <ErrorNotice error={error}>
      <Button onClick={onRetry}>{t('tryAgain')}</Button>
    </ErrorNotice>
  );
}

export class Boundary extends Component<BoundaryProps, BoundaryState> {
  override state: BoundaryState = { failure: null };

  static getDerivedStateFromError(error: unknown): BoundaryState {
    return { failure: { error } };
  }

  override componentDidUpdate(props: BoundaryProps, { failure }: BoundaryState): void {
    if (failure !== null && props.resetKey !== this.props.resetKey) this.setState({ failure: null });
  }

  override render(): ReactNode {
    const { failure } = this.state;
    if (failure !== null) return <Failure error={failure.error} onRetry={() => this.setState({ failure: null })} />;
    return <Suspense fallback={this.props.fallback}>{this.props.children}</Suspense>;
  }
}
