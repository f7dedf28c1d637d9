/** A film of a QR code, for Chromium's pretended camera. */
import encodeQR from 'qr';

const WIDTH = 640;
const HEIGHT = 480;
const WHITE = 235;
const BLACK = 16;
const NO_COLOUR = 128;

/**
 * Makes a film in which somebody holds a code still.
 *
 * @returns what `--use-file-for-fake-video-capture` reads: YUV4MPEG2 of two frames, which it repeats
 */
export function qrVideo(text: string): Buffer {
  const rows = encodeQR(text, 'raw', { ecc: 'low', border: 4 });
  // A page may ask for another shape of picture, and Chromium then cuts off what is beside the middle.
  const scale = Math.floor(WIDTH / 2 / rows.length);
  const [left, top] = [WIDTH, HEIGHT].map((side) => Math.floor((side - rows.length * scale) / 2)) as [number, number];
  const light = Buffer.alloc(WIDTH * HEIGHT, WHITE);
  for (const [row, cells] of rows.entries()) {
    for (const [column, isDark] of cells.entries()) {
      if (!isDark) continue;
      for (let line = 0; line < scale; line += 1) {
        const start = (top + row * scale + line) * WIDTH + left + column * scale;
        light.fill(BLACK, start, start + scale);
      }
    }
  }
  const frame = [Buffer.from('FRAME\n'), light, Buffer.alloc((WIDTH * HEIGHT) / 2, NO_COLOUR)];
  const header = Buffer.from(`YUV4MPEG2 W${String(WIDTH)} H${String(HEIGHT)} F10:1 Ip A1:1 C420jpeg\n`);
  return Buffer.concat([header, ...frame, ...frame]);
}
