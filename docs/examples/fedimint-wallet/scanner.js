/** Reads QR codes by camera and from pictures. */
import { frameLoop, QRCanvas, rearCamera } from 'qr/dom.js';

/**
 * Films until a code is read, or until the function that it gives is called.
 *
 * @throws Error when there is no camera, or the user refuses it
 */
export async function film(video, onText) {
  const camera = await rearCamera(video).catch((cause) => {
    throw new Error(`No picture from a camera: ${cause.message}.`, { cause });
  });
  const canvas = new QRCanvas();
  const stop = () => {
    stopLooking();
    camera.stop();
    video.hidden = true;
  };
  const stopLooking = frameLoop(async () => {
    const text = await camera.readFrame(canvas, true);
    // Several frames can be under way when the first is read.
    if (text === undefined || video.hidden) return;
    stop();
    onText(text);
  });
  video.hidden = false;
  return stop;
}

/** The text of the code in a picture. */
export async function readPicture(file) {
  const picture = await createImageBitmap(file);
  const text = new QRCanvas({}, { cropToSquare: false }).drawImage(picture, picture.height, picture.width);
  if (text === undefined) throw new Error('There is no QR code in this picture that can be read.');
  return text;
}
