import { defineSource, field } from '@moldau/connect';

export const words = defineSource({
  name: 'Words',
  version: '1',
  description: 'Sends each word once.',
  config: { words: field.list({ doc: 'The words.' }) },
  async *poll({ config }) {
    yield { records: config.words.map((word) => ({ topic: 'words', key: word, value: word })) };
  },
});
