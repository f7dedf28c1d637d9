/** A film of a QR code, for Chromium's pretended camera. */
import encodeQR from 'qr';

const WHITE = 235;
const BLACK = 16;
const NO_COLOUR = 128;

/**
 * Makes a film in which somebody holds a code still.
 *
 * @returns what `--use-file-for-fake-video-capture` reads: YUV4MPEG2 of two frames, which it repeats
 */
export function qrVideo(text: string, width = 640, height = 480): Buffer {
  const rows = encodeQR(text, 'raw', { ecc: 'low', border: 4 });
  // A page may ask for another shape of picture, and Chromium then cuts off what is beside the middle.
  const scale = Math.floor(width / 2 / rows.length);
  const [left, top] = [width, height].map((side) => Math.floor((side - rows.length * scale) / 2)) as [number, number];
  const light = Buffer.alloc(width * height, WHITE);
  for (const [row, cells] of rows.entries()) {
    for (const [column, isDark] of cells.entries()) {
      if (!isDark) continue;
      for (let line = 0; line < scale; line += 1) {
        const start = (top + row * scale + line) * width + left + column * scale;
        light.fill(BLACK, start, start + scale);
      }
    }
  }
  const frame = [Buffer.from('FRAME\n'), light, Buffer.alloc((width * height) / 2, NO_COLOUR)];
  const header = Buffer.from(`YUV4MPEG2 W${String(width)} H${String(height)} F10:1 Ip A1:1 C420jpeg\n`);
  return Buffer.concat([header, ...frame, ...frame]);
}
