/**
 * A button for irreversible actions. It fires after being held with the pointer, Space or Enter. A plain click only
 * asks, and a second button confirms: screen readers, switches and voice control cannot hold anything.
 */
import { Button, type MantineColor, Stack, Text } from '@mantine/core';
import { useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';

interface ConfirmByHoldProps {
  readonly label: string;
  readonly onConfirm: () => void;
  readonly color?: MantineColor;
  readonly disabled?: boolean;
  readonly loading?: boolean;
}

const HOLD_MS = 1500;
/** The longest pause between two events of one gesture, such as the taps of a double tap. */
const GESTURE_MS = 500;

const isPress = (key: string): boolean => key === ' ' || key === 'Enter';

function Question(
  props: Pick<ConfirmByHoldProps, 'label' | 'onConfirm'> & {
    readonly color: MantineColor;
    readonly onCancel: () => void;
  },
): React.JSX.Element {
  const { t } = useTranslation('ui');
  const group = useRef<HTMLDivElement>(null);
  // Taking the focus can scroll the answer under a finger that is about to tap again.
  const [isReady, setReady] = useState(false);
  useEffect(() => {
    group.current?.focus();
    const timer = setTimeout(() => setReady(true), GESTURE_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <Stack
      ref={group}
      role="group"
      aria-label={`${props.label}. ${t('sure.question')}`}
      tabIndex={-1}
      gap="xs"
      mt="sm"
      style={{ outline: 'none' }}
    >
      <Text fw={600} ta="center">
        {t('sure.question')}
      </Text>
      <Button color={props.color} disabled={!isReady} onClick={props.onConfirm}>
        {t('sure.yes')}
      </Button>
      <Button variant="default" onClick={props.onCancel}>
        {t('sure.no')}
      </Button>
    </Stack>
  );
}

export function ConfirmByHold(props: ConfirmByHoldProps): React.JSX.Element {
  const { label, onConfirm, color = 'ward', disabled = false, loading = false } = props;
  const { t } = useTranslation('ui');
  const hint = useId();
  const [isHolding, setHolding] = useState(false);
  const [isAsking, setAsking] = useState(false);
  if (isAsking && (disabled || loading)) setAsking(false);
  const button = useRef<HTMLButtonElement>(null);
  const letGoAt = useRef<number | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const pressedAt = useRef(0);
  const pressedBox = useRef<DOMRect | null>(null);
  const release = (): void => {
    clearTimeout(timer.current);
    timer.current = undefined;
    pressedBox.current = null;
    setHolding(false);
  };
  const confirm = (): void => {
    release();
    setAsking(false);
    onConfirm();
  };
  const press = ({ timeStamp }: React.SyntheticEvent): void => {
    if (disabled || loading || timer.current !== undefined) return;
    setHolding(true);
    pressedAt.current = timeStamp;
    timer.current = setTimeout(confirm, HOLD_MS);
  };
  // Content that loads above the button can move it from under the pointer. Only the user's own movement cancels.
  const pressWithPointer = (event: React.PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    pressedBox.current = event.currentTarget.getBoundingClientRect();
    press(event);
  };
  const releaseIfOutside = ({ clientX: x, clientY: y }: React.PointerEvent): void => {
    const box = pressedBox.current;
    if (box !== null && (x < box.left || x > box.right || y < box.top || y > box.bottom)) release();
  };
  // On a busy page the release event can arrive before the timer fires, so compare the event timestamps.
  const letGo = ({ timeStamp }: React.SyntheticEvent): void => {
    letGoAt.current = timeStamp;
    const isPressed = timer.current !== undefined;
    release();
    if (!isPressed) return;
    if (timeStamp - pressedAt.current >= HOLD_MS) confirm();
    else setAsking(true);
  };
  // Assistive tools send a click alone. The click that follows a release belongs to a press that is dealt with.
  const click = ({ timeStamp }: React.SyntheticEvent): void => {
    if (letGoAt.current === null || timeStamp - letGoAt.current > GESTURE_MS) setAsking(true);
  };
  const answer = (isSure: boolean): void => {
    button.current?.focus();
    if (isSure) confirm();
    else setAsking(false);
  };
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <div>
      <Button
        ref={button}
        fullWidth
        size="lg"
        color={color}
        disabled={disabled}
        loading={loading}
        className="ward-hold"
        data-holding={isHolding}
        aria-describedby={hint}
        style={{ '--hold-time': `${String(HOLD_MS)}ms` }}
        onPointerDown={pressWithPointer}
        onPointerMove={releaseIfOutside}
        onPointerUp={letGo}
        onPointerLeave={release}
        onPointerCancel={release}
        onContextMenu={(event) => event.preventDefault()}
        onKeyDown={(event) => {
          if (isPress(event.key)) {
            event.preventDefault();
            if (!event.repeat) press(event);
          }
        }}
        onKeyUp={(event) => {
          if (isPress(event.key)) letGo(event);
        }}
        onClick={click}
        onBlur={release}
      >
        <span className="ward-hold-fill" aria-hidden="true" />
        {label}
      </Button>
      <Text id={hint} size="sm" c="dimmed" mt={6} ta="center" aria-live="polite">
        {isHolding ? t('keepHolding') : t('holdHint')}
      </Text>
      {isAsking ? (
        <Question {...{ label, color }} onConfirm={() => answer(true)} onCancel={() => answer(false)} />
      ) : null}
    </div>
  );
}
