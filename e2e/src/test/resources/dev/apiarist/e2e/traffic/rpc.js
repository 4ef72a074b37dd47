// A gRPC service whose messages are JSON.
const write = (value) => Buffer.from(JSON.stringify(value));

const method = (name, isStream) => ({
  path: `/shop.Orders/${name}`,
  requestStream: isStream,
  responseStream: isStream,
  requestSerialize: write,
  requestDeserialize: JSON.parse,
  responseSerialize: write,
  responseDeserialize: JSON.parse,
});

module.exports = { get: method('Get', false), chat: method('Chat', true) };
