package dev.apiarist.local.ec2;

import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The price list of EC2 instances with Linux, On-Demand. Each product is a JSON text inside the
 * JSON response
 * (https://docs.aws.amazon.com/aws-cost-management/latest/APIReference/API_pricing_GetProducts.html).
 */
public final class Pricing implements AwsService {
  @Override
  public String signingName() {
    return "pricing";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    if (!request.operation().equals("GetProducts")) {
      throw request.unsupported();
    }
    String type =
        Json.listAt(request.json(Set.of("ServiceCode", "Filters")), "Filters").stream()
            .filter(filter -> Json.textAt(filter, "", "Field").equals("instanceType"))
            .map(filter -> Json.textAt(filter, "", "Value"))
            .findFirst()
            .orElseThrow(() -> AwsException.unsupported(request.name() + " without instanceType"));
    return AwsResponse.json(
        Map.of("PriceList", InstanceTypes.price(type).stream().map(Pricing::product).toList()));
  }

  private static String product(double dollars) {
    return String.format(
        Locale.ROOT,
        """
        {"terms": {"OnDemand": {"SKU.TERM": {"priceDimensions": {"SKU.TERM.RATE": \
        {"unit": "Hrs", "pricePerUnit": {"USD": "%.10f"}}}}}}}\
        """,
        dollars);
  }
}
