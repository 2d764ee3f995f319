/* The buttons that save a chart or the map as an image that says what it shows. */
/* global color, downloadButton, echarts, make, svgElement, wrapped */
/* exported imageButtons */

const IMAGE_MARGIN = 12, IMAGE_LINE = 17;

/** Returns a chart as an SVG element. The chart on the page may be a canvas, so a copy is drawn. */
function chartCopy(element, option) {
  const copy = echarts.init(make('div', {}), null, { renderer: 'svg', width: element.clientWidth, height: element.clientHeight });
  // On the page, a hidden series stays in the legend only so that it can be shown again.
  const { legend } = option;
  copy.setOption(legend ? { ...option, legend: { ...legend, data: legend.data.filter(name => legend.selected[name]) } } : option);
  const drawn = new DOMParser().parseFromString(copy.renderToSVGString(), 'image/svg+xml').documentElement;
  copy.dispose();
  return drawn;
}

/**
 * Returns the SVG element of a chart with its texts around it.
 *
 * @param key rows of a legend that the chart lacks, each with the attributes of an SVG element and its meaning
 */
function framed(chart, { title, run, basis, caption, key = [], footnotes }) {
  const width = Number(chart.getAttribute('width')), parts = [];
  let y = IMAGE_MARGIN;
  const write = (words, size, tone, indent = 0) => wrapped(words, size, width - indent).forEach(line => {
    y += IMAGE_LINE;
    parts.push(svgElement('text', { x: IMAGE_MARGIN + indent, y: y - 4, fill: color(tone), 'font-size': size, 'font-family': 'sans-serif' },
      line.replaceAll('\u00a0', ' ')));
  });
  write(title, 15, '--ink');
  [run + '. ' + basis, caption].forEach(words => write(words, 12, '--quiet'));
  parts.push(svgElement('g', { transform: `translate(${IMAGE_MARGIN} ${y + 8})` }, chart));
  y += Number(chart.getAttribute('height')) + 12;
  for (const [tag, attributes, meaning] of key) {
    parts.push(svgElement(tag, { ...attributes, transform: `translate(${IMAGE_MARGIN + 11} ${y + IMAGE_LINE / 2})` }));
    write(meaning, 12, '--ink', 30);
  }
  if (footnotes) write(footnotes, 12, '--quiet');
  const size = { width: width + 2 * IMAGE_MARGIN, height: y + IMAGE_MARGIN };
  return svgElement('svg', size, svgElement('rect', { ...size, fill: color('--paper') }), ...parts);
}

const svgUrl = picture => URL.createObjectURL(new Blob([new XMLSerializer().serializeToString(picture)], { type: 'image/svg+xml' }));

async function pngUrl(picture) {
  const image = make('img', { src: svgUrl(picture) });
  await image.decode();
  const canvas = make('canvas', { width: 2 * image.width, height: 2 * image.height });
  canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.toDataURL();
}

/** @param description returns that of the chart, with its caption and any key */
function imageButtons(description, element, option) {
  const picture = () => framed(chartCopy(element, option()), description());
  return [downloadButton('png', description, () => pngUrl(picture())), downloadButton('svg', description, () => svgUrl(picture()))];
}
