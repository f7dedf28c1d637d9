/** Reads QR codes from the camera or an image file. */
import { Alert, Button, FileButton, Group, Stack, Text } from '@mantine/core';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Icon } from '../components/icon.js';

/** The decoder is large, and an invite's link needs this screen but no camera. */
const loadDecoder = () => import('./read-qr.js');

/** Between two pictures, however long a slow phone takes to decode one. */
const PAUSE_MS = 100;
/** Unless asked for more, browsers film at 640 × 480, where a dense code's squares blur. A lesser camera gives its best. */
const CAMERA: MediaTrackConstraints = { facingMode: 'environment', width: { ideal: 1920 }, height: { ideal: 1080 } };

interface CameraEvents {
  readonly onText: (text: string) => void;
  /** The camera was refused, is missing or busy, or was taken away. */
  readonly onFailed: () => void;
}

/** Streams the camera into the returned element while `isOn`, and calls `onText` for every QR code found. */
function useCamera(isOn: boolean, events: CameraEvents): RefObject<HTMLVideoElement | null> {
  const video = useRef<HTMLVideoElement>(null);
  const tell = useRef(events);
  useEffect(() => {
    tell.current = events;
  }, [events]);
  useEffect(() => {
    if (!isOn) return undefined;
    let stream: MediaStream | null = null;
    let isOver = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const look = async (): Promise<void> => {
      const { readQr } = await loadDecoder();
      if (isOver) return;
      const film = video.current;
      const text = film === null || film.videoWidth === 0 ? null : readQr(film, film.videoWidth, film.videoHeight);
      timer = setTimeout(() => void look(), PAUSE_MS);
      if (text !== null) tell.current.onText(text);
    };
    const fail = (): void => {
      if (!isOver) tell.current.onFailed();
    };
    const start = async (): Promise<void> => {
      try {
        stream = await navigator.mediaDevices.getUserMedia({ video: CAMERA });
        for (const track of stream.getTracks()) track.addEventListener('ended', fail);
        if (isOver) stream.getTracks().forEach((track) => track.stop());
        else if (video.current !== null) {
          video.current.srcObject = stream;
          await video.current.play();
        }
      } catch {
        fail();
      }
    };
    void start();
    void look();
    return () => {
      isOver = true;
      clearTimeout(timer);
      stream?.getTracks().forEach((track) => track.stop());
    };
  }, [isOn]);
  return video;
}

interface QrReaderProps {
  readonly onText: (text: string) => void;
  /** Keeps the camera running after each code. */
  readonly isSeries?: boolean;
}

const hasCamera = (): boolean => window.isSecureContext && 'mediaDevices' in navigator;

export function QrReader({ onText, isSeries = false }: QrReaderProps): React.JSX.Element {
  const { t } = useTranslation('ui');
  const [isFilming, setFilming] = useState(false);
  const [isRefused, setRefused] = useState(false);
  const [isUnreadable, setUnreadable] = useState(false);
  const take = (text: string): void => {
    if (!isSeries) setFilming(false);
    setUnreadable(false);
    onText(text);
  };
  const film = (isOn: boolean, hasFailed = false): void => {
    setFilming(isOn);
    setRefused(hasFailed);
  };
  const video = useCamera(isFilming, { onText: take, onFailed: () => film(false, true) });
  const readFile = async (file: File | null): Promise<void> => {
    if (file === null) return;
    const { readQrFile } = await loadDecoder();
    const text = await readQrFile(file);
    if (text === null) setUnreadable(true);
    else take(text);
  };
  return (
    <Stack gap="sm">
      {isFilming ? (
        <video ref={video} className="ward-video" muted playsInline aria-label={t('cameraPicture')} />
      ) : null}
      {isRefused ? <Alert color="yellow">{t('cameraRefused')}</Alert> : null}
      {hasCamera() ? null : (
        <Text size="sm" c="dimmed">
          {t('cameraMissing')}
        </Text>
      )}
      <Group gap="sm">
        {hasCamera() ? (
          <Button variant="light" leftSection={<Icon name="camera" />} onClick={() => film(!isFilming)}>
            {t(isFilming ? 'cameraOff' : 'cameraOn')}
          </Button>
        ) : null}
        <FileButton accept="image/*" onChange={(file) => void readFile(file)}>
          {(props) => (
            <Button {...props} variant="default" leftSection={<Icon name="file" />}>
              {t('pictureChoose')}
            </Button>
          )}
        </FileButton>
      </Group>
      {isUnreadable ? (
        <Text role="alert" c="var(--mantine-color-error)" size="sm">
          {t('pictureUnreadable')}
        </Text>
      ) : null}
    </Stack>
  );
}
