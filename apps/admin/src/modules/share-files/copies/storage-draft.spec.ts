import { describe, expect, it } from '@jest/globals';
import { parseDraft } from './storage-draft.js';

describe('a storage form', () => {
  const webdav = { kind: 'webdav', url: 'https://dav.example/ada', user: 'ada', password: ' two words ' } as const;

  it("takes values as a provider's page shows them, and leaves out the other form's", () => {
    const pasted = { endpoint: ' s3.example ', bucket: 'ada ', accessKeyId: ' id', secretAccessKey: 'key ' };
    expect(parseDraft({ ...webdav, ...pasted, kind: 's3', folder: '/my/copies/' }).data).toEqual({
      kind: 's3',
      endpoint: 'https://s3.example',
      region: '',
      bucket: 'ada',
      accessKeyId: 'id',
      secretAccessKey: 'key',
      folder: 'my/copies',
    });
  });

  it('keeps the spaces of a password', () => {
    expect(parseDraft(webdav).data).toEqual({ ...webdav, folder: '' });
  });

  it.each(['', 'http://dav.example', 'ada:secret@dav.example'])('refuses the address "%s"', (url) => {
    expect(parseDraft({ ...webdav, url }).error?.issues[0]?.path).toEqual(['url']);
  });
});
