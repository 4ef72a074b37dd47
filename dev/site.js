/* global elasticlunr */
// mdBook indexes `apiarist.errorAlarm` as one word. This lets a search for `errorAlarm` find it.
const index = elasticlunr.InvertedIndex.prototype;
const words = (node, word) =>
  Object.keys(node).filter((key) => key.length === 1).flatMap((key) => words(node[key], word + key)).concat(node.df ? [word] : []);
index.expandToken = function (token) {
  this.words ??= words(this.root, "");
  return this.words.filter((word) => token && `.${word}`.includes(`.${token}`));
};
